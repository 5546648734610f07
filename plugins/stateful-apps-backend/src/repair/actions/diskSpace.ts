import { RepairTarget } from '@stateful-apps/backstage-plugin-node';
import { ActionContext } from './ActionContext';

const MIB = 1024 ** 2;

/** The disk under a server's data, in bytes; nothing of it where its container does not tell. */
interface Disk {
  free?: number;
  /** What the data take. */
  used?: number;
}

/** Asks a server for its disk. */
export async function readDiskSpace(
  { gateway, signal }: ActionContext,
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

/**
 * What is not known keeps nobody back.
 *
 * @throws Error with both numbers where there is too little room.
 */
export function requireDiskSpace({
  what,
  wanted,
  where,
  free,
}: {
  what: string;
  wanted: number | undefined;
  where: string;
  free: number | undefined;
}): void {
  if (wanted === undefined || free === undefined || wanted <= free) return;
  throw new Error(
    `${what} ${Math.ceil(wanted / MIB)} MiB, but only ${Math.floor(
      free / MIB,
    )} MiB is free ${where}. Free up space first.`,
  );
}

/** Before anything is written: a full disk would stop all else that Backstage keeps there. */
export async function requireSpaceForBackup(
  { backups }: ActionContext,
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
