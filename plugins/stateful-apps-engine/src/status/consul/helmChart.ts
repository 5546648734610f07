import { shellCommand, StatefulSetFacts } from '../../common';
import { findSource } from '../source/findSource';

const BOOTSTRAP_GUIDE =
  'dist-packages/docs/consul-access.md#set-the-bootstrap-token';

/** Names the manual's procedure for any change of the chart that replaces the servers. */
export const PACING_GUIDE =
  'dist-packages/docs/consul-access.md#replace-the-servers-one-at-a-time';

/** The chart's readiness probe passes before a server votes. Restart is no way out, because it keeps the partition. */
const LOWER_PARTITION = `lower server.updatePartition by 1 at a time, each time once all servers are voters, and rerun the ACL Job at 0. Follow ${PACING_GUIDE}.`;

/** Whether the StatefulSet comes from HashiCorp's Helm chart. */
export function isConsulChart({ app, labels }: StatefulSetFacts): boolean {
  return app.kind === 'consul' && labels.chart === 'consul-helm';
}

/** Whether it comes from that chart, and its servers lack the variable of `global.acls.bootstrapToken`. */
export function lacksBootstrapToken(set: StatefulSetFacts): boolean {
  return isConsulChart(set) && !set.app.consul?.hasBootstrapToken;
}

/** Whether a partition keeps a server on an earlier pod template. */
export function holdsRollout({
  partition,
  replicas,
  status,
}: StatefulSetFacts): boolean {
  const isRolledOut =
    status.currentRevision === status.updateRevision &&
    status.updatedReplicas >= replicas;
  return partition > 0 && !isRolledOut;
}

/**
 * How to get access if the chart has no Secret for `global.acls.bootstrapToken` to name.
 * With Vault, that value is a path that the servers need. `undefined` for other installations.
 */
export function externalTokenStep(set: StatefulSetFacts): string | undefined {
  const { usesVault, hasReplicationToken } = set.app.consul ?? {};
  if (!lacksBootstrapToken(set) || !(usesVault || hasReplicationToken))
    return undefined;
  const [cause, token] = hasReplicationToken
    ? ['have a replication token', "the primary datacenter's bootstrap token"]
    : ['read their secrets from Vault', 'the bootstrap token from Vault'];
  return `The servers ${cause}, so keep the chart's values. Set ${token} as snapshotToken: see dist-packages/docs/consul-access.md#use-an-entry-instead.`;
}

/** How to apply the chart again, which also runs its Jobs. Without `--version`, Helm would upgrade Consul. */
function applyChart(
  set: StatefulSetFacts,
  values?: string,
  { hasHooks = true } = {},
): string {
  const { tool = 'Helm', name, isInferred } = findSource(set)?.source ?? {};
  if (tool !== 'Helm' && (!isInferred || set.fieldManagers?.argoCd))
    return `have ${tool === 'Operator' ? name : tool} apply the same chart version again, with ${values ?? 'unchanged values'}${hasHooks ? ' and its hooks' : ''}`;
  const release = (tool === 'Helm' && name) || set.labels.release;
  const command = shellCommand`helm upgrade ${release ?? '<release>'} hashicorp/consul -n ${set.namespace}`;
  return `run \`${command} --version <installed version> --reuse-values${values ? ` --set ${values}` : ''}${hasHooks ? '' : ' --no-hooks'}\``;
}

/**
 * How to make an empty cluster accept a token, for any Consul app. It replaces
 * the servers, so show it only while they have a leader or are all empty.
 */
export function bootstrapTokenStep(
  set: StatefulSetFacts,
  { areAllEmpty = false } = {},
): string {
  if (!isConsulChart(set))
    return `Configure the snapshotToken as acl.tokens.initial_management of the servers. This replaces the servers; see dist-packages/docs/consul-access.md#set-the-snapshot-token.`;
  const value = 'global.acls.bootstrapToken';
  const isSet = !lacksBootstrapToken(set);
  if (isSet && !holdsRollout(set))
    return `Check that every server started with the token in the Secret of ${value}, and that a configured snapshotToken is that token; see ${BOOTSTRAP_GUIDE}.`;
  const what = isSet
    ? `The chart value ${value} is set, but partition ${set.partition} keeps servers on an earlier pod template.`
    : `Set the chart value ${value}, which must name the Secret of the existing bootstrap token. This replaces the servers.`;
  const token = isSet
    ? []
    : [`${value}.secretName=<secret>`, `${value}.secretKey=<key>`];
  const values = (partition: number) =>
    partition === 0 && set.partition === 0
      ? token.join()
      : [...token, `server.updatePartition=${partition}`].join();
  const hold = isSet
    ? ''
    : `${applyChart(set, values(set.replicas))}, which stops no server. Then `;
  // During a rollout, the ACL Job can wait for addresses that are gone, and its hook would then fail the release.
  const how = areAllEmpty
    ? `They are all empty, so ${applyChart(set, values(0), { hasHooks: false })}; see ${BOOTSTRAP_GUIDE}.`
    : `A plain rollout can lose quorum, so ${hold}${LOWER_PARTITION}`;
  return externalTokenStep(set) ?? `${what} ${how}`;
}

/**
 * Only the chart's Job gives servers their agent tokens. The chart omits it under a
 * partition, which `--reuse-values` keeps, and Helm reruns no Job that still exists.
 */
export function rerunJobStep(set: StatefulSetFacts): string {
  const { partition } = set;
  if (holdsRollout(set))
    return `The chart omits its ACL Job while partition ${partition} holds a rollout, so ${LOWER_PARTITION}`;
  return `Rerun the chart's ACL Job: check dist-packages/docs/consul-access.md#before-any-helm-upgrade, delete the Job ${set.name}-acl-init if it exists, and ${applyChart(
    set,
    partition > 0 ? 'server.updatePartition=0' : undefined,
  )}.`;
}
