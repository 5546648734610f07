import { describeExpiry, SetupCredential, shellCommand } from '../common';
import { SetupCredentialFacts } from './facts';
import { Finding, OUT_OF_TIME, sentence } from './findings';

const TOKEN_SETTINGS: Record<SetupCredential, string> = {
  read: 'statefulApps.clusters[].read.serviceAccountToken',
  probe: 'statefulApps.clusters[].probe.serviceAccountToken',
  create: 'statefulApps.create.clusters[].serviceAccountToken',
  repair: 'statefulApps.repair.clusters[].serviceAccountToken',
  backup: 'statefulApps.backups.clusters[].serviceAccountToken',
};

/** Failures that only an operator can fix. Their messages say how. */
const PERMANENT = ['unauthorized', 'unreadable', 'untrusted', 'forbidden'];

/** Prints a token that lasts. Managed clusters shorten one from `kubectl create token` to a day or two. */
function tokenCommands(credential: SetupCredential, username = ''): string[] {
  const [, namespace = 'backstage', account = `stateful-apps-${credential}`] =
    /^system:serviceaccount:([^:]+):([^:]+)$/.exec(username) ?? [];
  const name = `${account}-token`;
  const secret = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Secret',
    type: 'kubernetes.io/service-account-token',
    metadata: {
      name,
      annotations: { 'kubernetes.io/service-account.name': account },
    },
  });
  return [
    shellCommand`echo ${secret} | kubectl -n ${namespace} apply -f -`,
    shellCommand`kubectl -n ${namespace} wait --for=jsonpath='{.data.token}' secret ${name}`,
    shellCommand`kubectl -n ${namespace} get secret ${name} -o jsonpath='{.data.token}' | base64 -d`,
  ];
}

function renewal({
  credential,
  username,
}: SetupCredentialFacts): Pick<Finding, 'fix' | 'commands'> {
  const assumed = username
    ? ''
    : ` They assume the ServiceAccount backstage:stateful-apps-${credential}.`;
  return {
    fix: `Run dist-packages/connect.mjs with --apply, which saves tokens that last. Or get such a token with these commands, and set it as ${TOKEN_SETTINGS[credential]}.${assumed} Then restart the backend, unless the token is in a file.`,
    commands: tokenCommands(credential, username),
  };
}

/** Whether the API server accepts a credential, and for how long. */
export function assessCredential(
  facts: SetupCredentialFacts,
  now: string,
): Finding {
  const { credential, failure, username, lifetime } = facts;
  const expiry = lifetime && describeExpiry(lifetime, Date.parse(now));
  const until = expiry ? ` The token ${expiry.text}.` : '';
  if (failure?.reason === 'out-of-time') return OUT_OF_TIME;
  if (failure?.reason === 'unauthorized') {
    const message = sentence(failure.message) + until;
    return { status: 'failed', message, ...renewal(facts) };
  }
  if (failure) {
    return {
      status: 'failed',
      message: sentence(failure.message),
      ...(!PERMANENT.includes(failure.reason ?? '') && {
        fix: "Check the cluster's url and caData in kubernetes.clusterLocatorMethods or statefulApps.clusters, and that this backend can reach the API server.",
      }),
    };
  }
  const as = username ? ` as ${username}` : '';
  const message =
    sentence(`The API server accepts the credential${as}`) + until;
  // Reading with the Kubernetes plugin's credential gives its users nothing new.
  if (facts.isShared && credential !== 'read') {
    return {
      status: 'warning',
      message: `${message} The Kubernetes plugin uses the same ServiceAccount, so users of its proxy have the same access.`,
      fix: `Set the token of a dedicated ServiceAccount as ${TOKEN_SETTINGS[credential]}, and remove this role from the shared one.`,
    };
  }
  if (!expiry || expiry.state === 'valid') return { status: 'passed', message };
  return { status: 'warning', message, ...renewal(facts) };
}

/** Probes fall back to the read credential, which must not get their roles. */
export const NO_PROBE_TOKEN: Finding = {
  status: 'warning',
  message:
    "No probe token is set, so probes use the read credential. If that is the Kubernetes plugin's credential, users of its proxy share every RBAC permission that you grant for probes.",
  fix: `Run dist-packages/connect.mjs, and load its app-config.stateful-apps.yaml. Without connect, create a dedicated ServiceAccount, set its token as ${TOKEN_SETTINGS.probe}, and restart the backend.`,
  commands: [
    'kubectl -n backstage create serviceaccount stateful-apps-probe',
    ...tokenCommands('probe'),
  ],
};
