import {
  LOSS_KINDS,
  LossKind,
  memoize,
  ProtectedVolume,
  Protection,
  SurvivalAnswer,
  VolumeSnapshotFacts,
} from '../../common';
import { AssessContext } from '../context';
import {
  snapshotStorage,
  SnapshotStorage,
  SURVIVES_NOTHING,
  survivesAt,
} from '../volumes/snapshotStorage';
import {
  appData,
  declaredTool,
  scheduledEvidence,
  toolEvidence,
} from './snapshotEvidence';

/** The copy of one PVC that a working schedule has made last. */
export interface Copy extends SnapshotStorage {
  /** The PVC or, for Consul's backups, the app. */
  of: string;
  /** What took it, as the subject of a sentence. */
  source: string;
  takenAt?: string;
  snapshot?: VolumeSnapshotFacts;
}

function backupCopies({ set, inputs }: AssessContext): Copy[] {
  const { isScheduled, error, status, location } = inputs.backups ?? {};
  if (!isScheduled || error || status?.state !== 'ok') return [];
  const survives = survivesAt(location ?? 'storage', { namespace: 'yes' });
  if (!location) survives.cluster.basis = 'assumed';
  const source = 'Verified backups';
  return [{ of: set.name, source, takenAt: status.lastAt, survives }];
}

function snapshotCopies(context: AssessContext): Copy[] {
  const copyOf = (snapshot: VolumeSnapshotFacts, source: string): Copy => ({
    ...snapshotStorage(context, snapshot),
    of: snapshot.claim!,
    source,
    takenAt: snapshot.takenAt,
    snapshot,
  });
  return [
    ...scheduledEvidence(context).map(it => copyOf(it, 'Scheduled snapshots')),
    ...toolEvidence(context).map(it =>
      copyOf(
        it,
        `Snapshots by ${it.scheduledSet ? 'snapscheduler' : declaredTool(context)}`,
      ),
    ),
  ];
}

/** From best to worst. */
const ANSWERS: readonly SurvivalAnswer[] = ['yes', 'unknown', 'no'];

/** The copy with the best answer for a loss, and of those the newest. */
export function bestCopy(
  copies: readonly Copy[],
  of: string,
  loss: LossKind,
): Copy | undefined {
  const rank = (it: Copy) => ANSWERS.indexOf(it.survives[loss].answer);
  return copies
    .filter(it => it.of === of)
    .sort(
      (a, b) =>
        rank(a) - rank(b) || (b.takenAt ?? '').localeCompare(a.takenAt ?? ''),
    )[0];
}

export const perLoss = <T>(valueOf: (loss: LossKind) => T) =>
  Object.fromEntries(LOSS_KINDS.map(it => [it, valueOf(it)])) as Record<
    LossKind,
    T
  >;

/** The app's current copies, and the losses that each PVC survives with them. */
export const currentCopies = memoize(
  (
    context: AssessContext,
  ): { copies: Copy[]; isComplete: boolean } & Pick<
    Protection,
    'survives' | 'volumes'
  > => {
    const backups = backupCopies(context);
    const copies = backups.length > 0 ? backups : snapshotCopies(context);
    if (copies.length === 0) return { copies, isComplete: false };
    const names =
      backups.length > 0 ? [backups[0].of] : appData(context).claims;
    const volumes = names.map((name): ProtectedVolume => ({
      name,
      ...perLoss(loss => {
        const {
          survives = SURVIVES_NOTHING,
          source,
          takenAt,
        } = bestCopy(copies, name, loss) ?? {};
        const cell = survives[loss];
        return cell.answer === 'yes' ? { ...cell, source, takenAt } : cell;
      }),
    }));
    return {
      copies,
      isComplete: names.every(name => copies.some(it => it.of === name)),
      volumes,
      survives: perLoss(loss =>
        ANSWERS.findLast(answer =>
          volumes.some(it => it[loss].answer === answer),
        )!,
      ),
    };
  },
);
