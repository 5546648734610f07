import { grantCommand, GRANTS, SetupPermission, shellCommand } from '../common';
import { SetupCredentialFacts } from './facts';
import { Finding, listSome, OUT_OF_TIME, sentence } from './findings';
import { MAX_NAMESPACES, SetupReview } from './planAccess';

type Denial = SetupReview & { denied: SetupPermission[] };

/**
 * Whether a credential has the RBAC permissions of docs/rbac.
 *
 * @param isBorrowed - whether the read credential stands in for the probe's.
 */
export function assessAccess(
  facts: SetupCredentialFacts,
  isBorrowed: boolean,
  cluster?: string,
): Finding {
  const { credential, plan, answers } = facts;
  if (facts.failure) {
    return { status: 'not-tested', message: 'Requires a working credential.' };
  }
  const denials = answers
    .map((allowed, index) => ({
      ...plan.reviews[index],
      denied: plan.reviews[index].permissions.filter((_, i) => !allowed[i]),
    }))
    .filter(({ denied }) => denied.length > 0);
  const missing = denials.filter(({ need }) => need !== 'optional');
  const isFailed = missing.some(({ need }) => need === 'required');
  // No command may bind a role to an account that the Kubernetes plugin uses.
  const isShared = isBorrowed || facts.isShared;
  const username = isShared ? undefined : facts.username;
  const gap = findGap(facts, username);
  if (missing.length === 0) return gap ?? granted(facts, denials);
  const commands = missing.flatMap(it => commandsFor(it, facts, username));
  const connect = grantCommand(cluster, missing);
  return {
    status: isFailed ? 'failed' : (gap?.status ?? 'warning'),
    message: [...describeDenials(missing), ...(gap ? [gap.message] : [])].join(
      ' ',
    ),
    fix: [
      connect &&
        `Run "${connect}". The rest applies only to a setup without connect.`,
      isShared
        ? `Set a ${isBorrowed ? 'probe' : 'dedicated'} token first, ${
            credential === 'read'
              ? 'as statefulApps.clusters[].read.serviceAccountToken'
              : 'as described above'
          }. Then grant the permissions to its ServiceAccount.`
        : 'Grant the permissions. If a command reports a missing namespace, create the namespace first.',
      !username &&
        !isBorrowed &&
        `The commands assume the ServiceAccount backstage:stateful-apps-${credential}.`,
      missing.some(it => it.grant === 'read' && it.namespace) &&
        'If the ClusterRole does not exist, see dist-packages/docs/rbac.md#limit-reading-to-some-namespaces.',
      missing.some(it => it.grant === 'create-namespaces') &&
        'createNamespaces also requires a cluster-wide binding of stateful-apps-create, which exposes every Secret; see dist-packages/docs/rbac/create.yaml.',
      missing.some(it => it.grant === 'probe-usage') &&
        'Warning: nodes/proxy also allows running commands in every pod. To do without it, remove usage.kubeletStats.',
    ]
      .filter(Boolean)
      .join(' '),
    commands: [...new Set(commands)],
  };
}

function granted(
  { plan, credential }: SetupCredentialFacts,
  optional: Denial[],
): Finding {
  const where = describePlaces(plan.namespaces);
  return {
    status: 'passed',
    message: [
      `Has the RBAC permissions of dist-packages/docs/rbac/${credential}.yaml ${where}.`,
      ...describeDenials(optional, 'Optional and not granted:'),
    ].join(' '),
  };
}

/** What was not reviewed, if anything. */
function findGap(
  { credential, plan, answers, reviewFailure }: SetupCredentialFacts,
  username: string | undefined,
): Finding | undefined {
  const status = 'not-tested';
  if (answers.length < plan.reviews.length) {
    if (!reviewFailure || reviewFailure.reason === 'out-of-time') {
      return OUT_OF_TIME;
    }
    const cause = sentence(reviewFailure.message);
    return {
      status,
      message: `An access review failed: ${cause}`,
      fix: 'Check that the API server is healthy, and run the check again.',
    };
  }
  if (plan.omitted.length > 0) {
    const as =
      username ?? `system:serviceaccount:backstage:stateful-apps-${credential}`;
    return {
      status,
      message: `Only the first ${MAX_NAMESPACES} namespaces were tested, not ${listSome(plan.omitted)}.`,
      fix: 'List the permissions in each other namespace.',
      commands: [
        shellCommand`kubectl -n ${plan.omitted[0]} auth can-i --list --as=${as}`,
      ],
    };
  }
  if (plan.unmatched.length > 0) {
    const patterns = listSome(plan.unmatched);
    return {
      status,
      message: `No namespace with a Consul or web app matches ${patterns}, so the pattern was not tested.`,
    };
  }
  if (!plan.reviews.some(({ grant }) => grant === credential)) {
    return {
      status,
      message:
        credential === 'probe'
          ? 'No Consul or web app is known, so there is no namespace to test.'
          : 'The configuration lists no namespace for this cluster.',
    };
  }
  return undefined;
}

/** One sentence for each set of permissions, with all namespaces that lack it. */
function describeDenials(
  denials: Denial[],
  lead = 'Permission denied: cannot',
): string[] {
  const places = new Map<string, string[]>();
  for (const { denied, namespace } of denials) {
    const what = listSome(
      denied.map(({ verb, resource, subresource }) =>
        subresource
          ? `${verb} ${resource}/${subresource}`
          : `${verb} ${resource}`,
      ),
    );
    const known = places.get(what) ?? [];
    places.set(what, namespace ? [...known, namespace] : known);
  }
  return [...places].map(
    ([what, namespaces]) => `${lead} ${what} ${describePlaces(namespaces)}.`,
  );
}

function describePlaces(namespaces: string[]): string {
  if (namespaces.length === 0) return 'cluster-wide';
  const noun = namespaces.length > 1 ? 'namespaces' : 'namespace';
  return `in ${noun} ${namespaces.join(', ')}`;
}

/** The commands that grant what was denied, and no more than the configuration needs. */
function commandsFor(
  { grant, namespace, denied }: Denial,
  { credential, plan }: SetupCredentialFacts,
  username: string | undefined,
): string[] {
  const { file, kind, role } = GRANTS[grant];
  // The installer copies docs/rbac to this folder of the user's repository.
  const path = `dist-packages/rbac/${file}`;
  const documented = `system:serviceaccount:backstage:stateful-apps-${credential}`;
  const isDocumented = (username ?? documented) === documented;
  const bind = (name: string) =>
    bindCommand(name, kind, namespace, username ?? documented, isDocumented);
  // Applying read.yaml would grant reading in every namespace.
  if (credential === 'read' && plan.namespaces.length > 0) {
    if (grant === 'read') return [bind(role)];
    const name = grant === 'read-cluster' ? `${role}-cluster` : role;
    return [
      grant === 'read-cluster'
        ? shellCommand`kubectl create clusterrole ${name} --verb=list,watch --resource=nodes,persistentvolumes,storageclasses,volumeattachments`
        : shellCommand`kubectl -n ${namespace} create role ${name} --verb=get --resource=leases`,
      bind(name),
    ];
  }
  // The manifest names an example Service, so create the role with the real name.
  if (grant === 'probe-prometheus') {
    return [
      shellCommand`kubectl -n ${namespace} create role ${role} --verb=get --resource=services/proxy ${`--resource-name=${denied[0].name}`}`,
      bind(role),
    ];
  }
  const apply =
    grant === 'probe'
      ? shellCommand`kubectl -n ${namespace} apply -f ${path}`
      : shellCommand`kubectl apply -f ${path}`;
  const isBoundByFile = credential === 'read' || credential === 'probe';
  return isBoundByFile && isDocumented ? [apply] : [apply, bind(role)];
}

function bindCommand(
  role: string,
  kind: string,
  namespace: string | undefined,
  username: string,
  isDocumented: boolean,
): string {
  const account = /^system:serviceaccount:([^:]+:[^:]+)$/.exec(username)?.[1];
  const subject = account
    ? `--serviceaccount=${account}`
    : `--user=${username}`;
  // The role's own name may be taken by the binding of the documented account.
  const suffix = (account ?? username)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-');
  const name = isDocumented ? role : `${role}-${suffix.slice(0, 100)}`;
  const roleFlag = `--${kind.toLowerCase()}=${role}`;
  return namespace
    ? shellCommand`kubectl -n ${namespace} create rolebinding ${name} ${roleFlag} ${subject}`
    : shellCommand`kubectl create clusterrolebinding ${name} ${roleFlag} ${subject}`;
}
