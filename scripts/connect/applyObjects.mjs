import { setTimeout as sleep } from 'node:timers/promises';
import { InstallError } from '../install/system.mjs';
import { describePermission, permissionsOf } from './grants.mjs';
import { describeObject, OWNER_LABEL, tokenSecret } from './manifests.mjs';

const TOKEN_ATTEMPTS = 30;

/** What an object means for access, as lines that can be compared. */
function factsOf({ metadata, rules, subjects, roleRef }) {
  const account = metadata.annotations?.['kubernetes.io/service-account.name'];
  const owner = metadata.labels?.[OWNER_LABEL];
  return [
    owner && `label ${OWNER_LABEL}=${owner}`,
    account && `token of ${account}`,
    roleRef && `role ${roleRef.name}`,
    ...(subjects ?? []).map(({ kind, namespace, name }) =>
      describeObject({ kind, metadata: { namespace, name } }),
    ),
    ...permissionsOf(rules).map(
      it => describePermission(it) + (it.group && ` (${it.group})`),
    ),
    ...(rules ?? []).flatMap(({ nonResourceURLs = [] }) => nonResourceURLs),
  ].filter(Boolean);
}

function diff(live, wanted) {
  const [before, after] = [factsOf(live), factsOf(wanted)];
  return [
    ...before.filter(it => !after.includes(it)).map(it => `  - ${it}`),
    ...after.filter(it => !before.includes(it)).map(it => `  + ${it}`),
  ];
}

/** The Secret's name and the ServiceAccount's UID that a token was issued for. */
function originOf(token) {
  try {
    const claims = JSON.parse(
      Buffer.from(token.split('.')[1], 'base64url').toString(),
    );
    const claim = name => claims[`kubernetes.io/serviceaccount/${name}`];
    return { secret: claim('secret.name'), uid: claim('service-account.uid') };
  } catch {
    return {};
  }
}

/**
 * The ServiceAccounts whose saved token was revoked by deleting its Secret. A
 * new Secret of the same name would make that token valid again, unless the
 * ServiceAccount is recreated too.
 */
function findRevoked(live, savedTokens) {
  const secrets = live.filter(({ kind }) => kind === 'Secret');
  const revoked = savedTokens
    .map(originOf)
    .filter(it => it.uid && !secrets.some(s => s.metadata.name === it.secret));
  return live.filter(
    ({ kind, metadata }) =>
      kind === 'ServiceAccount' &&
      revoked.some(
        it => it.uid === metadata.uid && it.secret === `${metadata.name}-token`,
      ),
  );
}

/** Compares the objects with the cluster. Changes nothing. */
export async function planChanges(kubectl, cluster, objects, savedTokens) {
  const { serviceAccountNamespace: home } = cluster;
  const needed = [
    ...new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? [])),
  ];
  const [namespaces, live, labelled] = await Promise.all([
    kubectl.get(['namespaces', ...needed]),
    kubectl.get([], objects),
    kubectl.get([
      'rolebindings,clusterrolebindings',
      '--all-namespaces',
      `--selector=${OWNER_LABEL}=${home}`,
    ]),
  ]);
  const existing = namespaces.map(({ metadata }) => metadata.name);
  const missing = needed.filter(it => it !== home && !existing.includes(it));
  if (missing.length > 0) {
    throw new InstallError(
      `The cluster has no namespace ${missing.join(', ')}, so nothing was changed. Correct the name, or create the namespace first.`,
    );
  }
  const homeObject = {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: home },
  };
  const revoked = findRevoked(live, savedTokens);
  const kept = live.filter(it => !revoked.includes(it));
  const found = new Map(kept.map(it => [describeObject(it), it]));
  const changes = [...(existing.includes(home) ? [] : [homeObject]), ...objects]
    .map(object => {
      const name = describeObject(object);
      if (!found.has(name)) return { object, lines: [`create   ${name}`] };
      const lines = diff(found.get(name), object);
      return (
        lines.length > 0 && { object, lines: [`update   ${name}`, ...lines] }
      );
    })
    .filter(Boolean);
  const wanted = objects.map(describeObject);
  const stale = labelled.filter(it => !wanted.includes(describeObject(it)));
  return {
    changed: changes.map(({ object }) => object),
    stale,
    revoked,
    lines: [
      ...revoked.map(
        it => `delete   ${describeObject(it)}, which revokes all its tokens`,
      ),
      ...changes.flatMap(({ lines }) => lines),
      ...stale.map(it => `delete   ${describeObject(it)}`),
    ],
  };
}

export async function applyChanges(kubectl, { changed, stale, revoked }) {
  try {
    if (revoked.length > 0) await kubectl.run(['delete'], revoked);
    if (changed.length > 0) {
      // The diff has shown the edits of others that this reverts.
      const flags = [
        '--force-conflicts',
        '--field-manager=stateful-apps-connect',
      ];
      await kubectl.run(['apply', '--server-side', ...flags], changed);
    }
    if (stale.length > 0) {
      await kubectl.run(['delete', '--ignore-not-found'], stale);
    }
  } catch (error) {
    throw new InstallError(
      `${error.message}\nSome objects may have been applied, and no file was changed. Fix the cause and run the command again. Granting these roles requires cluster-admin. If the cluster forbids token Secrets, see dist-packages/docs/rbac.md#tokens.`,
    );
  }
}

/** Waits until Kubernetes has filled the Secrets, and returns the tokens in the order of `accounts`. */
export async function readTokens(kubectl, cluster, accounts) {
  const wanted = accounts.map(account => tokenSecret(cluster, account));
  for (let attempt = 1; attempt <= TOKEN_ATTEMPTS; attempt += 1) {
    const secrets = await kubectl.get([], wanted);
    const tokens = wanted.map(
      ({ metadata: { name } }) =>
        secrets.find(({ metadata }) => metadata.name === name)?.data?.token,
    );
    if (tokens.every(Boolean)) {
      return tokens.map(token => Buffer.from(token, 'base64').toString());
    }
    await sleep(1000);
  }
  throw new InstallError(
    `Kubernetes did not put tokens in the Secrets of namespace ${cluster.serviceAccountNamespace} within ${TOKEN_ATTEMPTS} seconds, so no file was changed. Run the command again. If the cluster does not issue such tokens, see dist-packages/docs/rbac.md#tokens.`,
  );
}
