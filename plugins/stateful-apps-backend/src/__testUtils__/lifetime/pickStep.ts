import { AppView, RepairRequest } from '@stateful-apps/backstage-plugin-common';
import {
  offerRepairs,
  offerVolumeOperations,
} from '@stateful-apps/backstage-plugin-common/internal';

/** Something other than an operation that happens to an app. */
export type Incident =
  | { act: 'rerun' | 'recreate' | 'backup' | 'restart-backend' | 'cancel' }
  /** `kill` stops pods without a graceful leave, and `lose` deletes their PVCs too. */
  | { act: 'delete-pod' | 'kill' | 'lose' | 'delete-pvc'; pods: number[] };

/** An incident during an operation, once the step with this action or index has started. */
export type Interruption = Incident & { at: string | number };

/** `during` interrupts the operation, or after an incident the first operation that the status offers. */
export type Step = (Incident | RepairRequest) & { during?: Interruption };

/** Picks what happens to a healthy app next. */
export function pickStep(
  random: () => number,
  view: AppView,
  storageClass?: string,
): Step {
  const below = (limit: number) => Math.floor(random() * limit);
  const pick = <T>(all: T[]): T => all[below(all.length)];
  const { replicas } = view.set;
  const isConsul = view.kind === 'consul';
  if (replicas === 0) return { repair: 'scale', replicas: 2 };
  const one = [below(replicas)];
  const some = Array.from(
    { length: 1 + below(replicas) },
    (_, index) => (one[0] + index) % replicas,
  );
  const during =
    below(2) === 0
      ? {
          at: below(14),
          ...pick<Incident>([
            { act: 'cancel' },
            { act: 'cancel' },
            { act: 'rerun' },
            { act: 'restart-backend' },
            { act: 'kill', pods: one },
          ]),
        }
      : undefined;
  if (below(5) < 2) {
    return {
      ...pick<Incident>([
        { act: 'rerun' },
        { act: 'restart-backend' },
        { act: 'delete-pod', pods: one },
        { act: 'delete-pvc', pods: one },
        { act: 'kill', pods: some },
        { act: 'lose', pods: some },
        { act: 'lose', pods: some },
        { act: isConsul ? 'backup' : 'recreate' },
      ]),
      during,
    };
  }
  const size = pick(
    (isConsul ? [3, 4, 5] : [0, 1, 2, 3]).filter(it => it !== replicas),
  );
  const offers: RepairRequest[] = [
    ...offerRepairs(view).filter(
      it => !['scale', 'update', 'upgrade'].includes(it.repair),
    ),
    ...offerVolumeOperations(view).map(it =>
      it.repair === 'add-storage' ? { ...it, size: '128Mi', storageClass } : it,
    ),
    { repair: 'scale', replicas: size },
    {
      repair: 'update',
      settings: { resources: { requests: { memory: `${16 + below(16)}Mi` } } },
    },
    {
      repair: 'update',
      settings: { [isConsul ? 'servers' : 'replicas']: size || 1 },
    },
    ...(isConsul ? [{ repair: 'restore', backup: 'latest' } as const] : []),
  ];
  // Each kind is equally likely, however many replicas offer it. Scaling affects most of the others.
  const kind = pick([...new Set(offers.map(it => it.repair)), 'scale']);
  return { ...pick(offers.filter(it => it.repair === kind)), during };
}
