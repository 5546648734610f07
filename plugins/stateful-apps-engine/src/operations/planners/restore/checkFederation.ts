import { ConsulProbe, GuardResult, RepairPlan } from '../../../common';
import { evidence } from '../../../status/evidence';

type Backup = NonNullable<RepairPlan['backup']>;

/**
 * What a whole restore does to other datacenters, or `undefined` without
 * federation. A cluster that lost all servers no longer knows the others, but
 * its backup has one federation state for each.
 */
export function describeFederation(
  { counts }: Backup,
  servers: readonly ConsulProbe[],
): string | undefined {
  const isFederated =
    servers.some(server => server.isFederated) ||
    (counts?.federationStates ?? 0) > 1;
  if (!isFederated) return undefined;
  const primary = servers.find(it => it.primaryDatacenter)?.primaryDatacenter;
  return primary
    ? `This is a secondary datacenter. Replication from the primary datacenter ${primary} overwrites the restored ACL policies, roles, global tokens, config entries and intentions. Other datacenters do not change.`
    : 'This is the primary datacenter of a federation. Every secondary datacenter replicates the restored ACL policies, roles, global tokens, config entries and intentions, and so loses its newer ones too.';
}

/** Refuses the state of another datacenter, which a federation would spread or contradict. */
export function checkFederation(
  backup: Backup,
  servers: readonly ConsulProbe[],
): GuardResult[] {
  const effect = describeFederation(backup, servers);
  if (!effect) return [];
  const saved = backup.consul.datacenter;
  const other = servers.find(
    ({ isFederated, datacenter }) =>
      isFederated && saved && datacenter && datacenter !== saved,
  );
  return [
    {
      guard: 'FederationKept',
      outcome: other ? 'fail' : 'pass',
      sentence: other
        ? `The backup is from datacenter ${saved}, but this is ${other.datacenter}, which is federated. Restore a backup of ${other.datacenter}, or restore selected keys.`
        : `${effect} Tell the operators of the other datacenters before you approve.`,
      evidence: servers.map(({ nodeName, datacenter }) =>
        evidence(
          `Consul/${nodeName ?? 'server'}`,
          '/v1/agent/self',
          datacenter ?? 'unknown',
        ),
      ),
    },
  ];
}
