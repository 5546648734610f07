import { GuardResult, RepairPlan } from '../../../common';
import { evidence } from '../../../status/evidence';

type Backup = NonNullable<RepairPlan['backup']>;

/** A running server and the version that it reports, such as `1.14.11` or `1.16.2+ent`. */
export interface ServerVersion {
  name: string;
  build?: string;
}

/**
 * Refuses a snapshot that a server might not be able to read. A record type
 * that Consul does not know makes the leader panic during the restore.
 */
export function checkCompatibility(
  backup: Backup,
  servers: readonly ServerVersion[],
  tokenFix = 'If ACLs are enabled, configure a `snapshotToken` that the servers accept.',
): GuardResult {
  const result = (outcome: GuardResult['outcome'], sentence: string) => ({
    guard: 'BackupCompatible' as const,
    outcome,
    sentence,
    evidence: servers.map(({ name, build }) =>
      evidence(`Consul/${name}`, '/v1/agent/self', build ?? 'unknown'),
    ),
  });
  const { version } = backup.consul;
  const saved = parseVersion(version);
  if (!saved) {
    return result(
      'fail',
      'The Consul version of this backup is unknown, and a snapshot from a newer version can crash the leader. Restore selected keys, or check the version yourself and run `consul snapshot restore`.',
    );
  }
  const running = servers.flatMap(({ name, build }) => {
    const parsed = parseVersion(build);
    return parsed && build ? [{ name, build, parsed }] : [];
  });
  if (running.length === 0 || running.length < servers.length) {
    return result(
      'unknown',
      `Not every running server has reported its Consul version yet. ${tokenFix}`,
    );
  }
  const older = running.find(({ parsed }) => compare(parsed, saved) < 0);
  if (older) {
    return result(
      'fail',
      `The backup is from Consul ${version}, but ${older.name} runs the older ${older.build}. Upgrade the servers first, or restore selected keys.`,
    );
  }
  const community = running.find(({ build }) => !build.includes('+ent'));
  if (community && isEnterprise(backup)) {
    return result(
      'fail',
      `The backup is from Consul Enterprise, but ${community.name} runs the Community edition. Restore it into Consul Enterprise, or restore selected keys.`,
    );
  }
  const newer = running.find(({ parsed }) => compare(parsed, saved) > 0);
  return result(
    'pass',
    newer
      ? `The backup is from Consul ${version}, and ${newer.name} runs the newer ${newer.build}. HashiCorp supports a restore only into the same version, so test the backup first.`
      : `The backup and the servers are all Consul ${version}.`,
  );
}

function isEnterprise({ consul, counts }: Backup): boolean {
  return consul.edition === 'enterprise' || (counts?.enterprise ?? 0) > 0;
}

function parseVersion(text: string | undefined): number[] | undefined {
  return /^v?(\d{1,6})\.(\d{1,6})\.(\d{1,6})/
    .exec(text ?? '')
    ?.slice(1)
    .map(Number);
}

function compare(a: number[], b: number[]): number {
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2];
}
