import { canTransferLeadership } from '../../../plugins/stateful-apps-engine/src/status/consul/leadershipTransfer';
import { Skip } from '../Report';
import { Run } from '../Run';

/** The version that a running server reports. An image tag does not prove it. */
export async function readConsulVersion(
  { kubectl, report }: Run,
  namespace: string,
  pod: string,
): Promise<string> {
  const info = await kubectl.mustExec(namespace, pod, ['consul', 'info']);
  const version = /^\s*version = (\d+\.\d+\.\d+)/m.exec(info)?.[1];
  if (!version) throw new Error(`${pod} reports no version:\n${info}`);
  if (!report.consulVersions.has(version)) report.say(`Consul ${version}`);
  report.consulVersions.add(version);
  return version;
}

/** Skips the current check if this version lacks `transfer-leader`. */
export function requireTransferLeader(version: string): void {
  if (canTransferLeadership(version)) return;
  throw new Skip(
    `transfer-leader requires Consul 1.15, and the server reports ${version}`,
  );
}

export { canTransferLeadership };
