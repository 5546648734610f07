import { AppRef, RepairAction } from '@stateful-apps/backstage-plugin-common';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';

/** Runs `sync` where a PVC is mounted. Returns the pods in which it failed, since many images have no such command. */
export async function flushWrites(
  pins: (RepairAction & { type: 'take-snapshots' })['sync'],
  options: {
    gateway: Pick<RepairGateway, 'run'>;
    ref: AppRef;
    signal: AbortSignal;
  },
): Promise<string[]> {
  const { gateway, signal } = options;
  const { cluster, namespace } = options.ref;
  const failed: string[] = [];
  for (const pin of pins) {
    const result = await gateway
      .run({ ...pin, cluster, namespace }, { command: 'sync' }, { signal })
      .catch(() => undefined);
    if (result?.exitCode !== 0) failed.push(pin.pod);
  }
  return failed;
}
