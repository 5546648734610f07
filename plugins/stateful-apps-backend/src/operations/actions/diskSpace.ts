import {
  GatewayError,
  RepairTarget,
} from '@stateful-apps/backstage-plugin-node';
import { ActionContext } from './ActionContext';

const MIB = 1024 ** 2;

/**
 * The disk of a server's data directory, in bytes. A field is absent if the
 * container does not report it.
 */
interface Disk {
  free?: number;
  /** The size of the data directory. */
  used?: number;
}

export interface Caller {
  gateway: Pick<ActionContext['gateway'], 'run'>;
  signal?: AbortSignal;
}

export async function readDiskSpace(
  { gateway, signal }: Caller,
  target: RepairTarget,
): Promise<Disk> {
  const command = { command: 'read-disk' } as const;
  const { stdout } = await gateway.run(target, command, { signal });
  const [, free] = /\s(\d+)\s+\d+%\s/.exec(stdout) ?? [];
  const [, used] = /^(\d+)\s+\//m.exec(stdout) ?? [];
  return {
    ...(free && { free: Number(free) * 1024 }),
    ...(used && { used: Number(used) * 1024 }),
  };
}

/** The fix for a server's data directory, whose files must never be deleted by hand. */
export const GROW_VOLUME = 'Expand the volume first.';

/**
 * Passes if either size is unknown.
 *
 * @throws Error with both sizes if there is too little space.
 */
export function requireDiskSpace({
  what,
  wanted,
  where,
  free,
  fix = 'Free up space first.',
}: {
  what: string;
  wanted: number | undefined;
  where: string;
  free: number | undefined;
  fix?: string;
}): void {
  if (wanted === undefined || free === undefined || wanted <= free) return;
  throw new Error(
    `${what} ${Math.ceil(wanted / MIB)} MiB, but only ${Math.floor(free / MIB)} MiB is free ${where}. ${fix}`,
  );
}

/** Each server stores a restored snapshot, unpacked, beside its current data. */
export async function requireDataSpace(
  context: Caller,
  servers: readonly RepairTarget[],
  stateBytes: number | undefined,
): Promise<void> {
  if (!stateBytes) return;
  const disks = await Promise.all(
    servers.map(server =>
      readDiskSpace(context, server).catch((error): Disk => {
        // A server that is down must not prevent a recovery.
        if (error instanceof GatewayError) return {};
        throw error;
      }),
    ),
  );
  for (const [index, { free }] of disks.entries()) {
    requireDiskSpace({
      what: 'The restored data needs',
      wanted: stateBytes,
      where: `in the data directory of ${servers[index].pod}`,
      free,
      fix: GROW_VOLUME,
    });
  }
}

/**
 * Checked before writing, because a full disk would break everything else in
 * Backstage's database.
 */
export async function requireSpaceForBackup(
  { backups }: { backups: Pick<ActionContext['backups'], 'freeBytes'> },
  pods: string,
  { used: wanted }: Disk,
): Promise<void> {
  requireDiskSpace({
    what: `The data of ${pods} needs`,
    wanted,
    where: "on the disk of Backstage's database",
    free: await backups.freeBytes(),
  });
}
