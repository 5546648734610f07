import {
  LOSS_KINDS,
  LossKind,
  memoize,
  ProtectedVolume,
  Protection,
  SurvivalAnswer,
  SurvivingCopy,
  VolumeSnapshotFacts,
} from '../common';
import { AssessContext } from '../status/context';
import {
  snapshotStorage,
  SURVIVES_NOTHING,
  survivesAt,
} from '../status/volumes/snapshotStorage';
import { Copy, covers } from './Copy';
import { doubtAbout, whyNotOnClaims } from './doubts';
import {
  appData,
  declaredTool,
  scheduledEvidence,
  toolEvidence,
} from './snapshotEvidence';
import { toolReports } from './sources/toolReports';

function backupCopies({ set, inputs }: AssessContext): Copy[] {
  const { isScheduled, error, status, location } = inputs.backups ?? {};
  if (!isScheduled || error || status?.state !== 'ok') return [];
  const survives = survivesAt(location ?? 'storage', { namespace: 'yes' });
  if (!location) survives.cluster.basis = 'assumed';
  const source = 'Verified backups';
  return [
    { of: set.name, isWhole: true, source, takenAt: status.lastAt, survives },
  ];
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
    .filter(it => covers(it, of))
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

const UNKNOWN = perLoss((): SurvivingCopy => ({ answer: 'unknown' }));

/** A copy that may lack the data promises nothing. Each source is doubted alone, so that it cannot spoil another. */
function withDoubts(context: AssessContext, copies: Copy[]): Copy[] {
  if (copies.length === 0 || copies[0].isWhole) return copies;
  if (whyNotOnClaims(context)) return [];
  const shared = doubtAbout(context, copies);
  return copies.map(copy => {
    const { doubt = shared, survives } = copy;
    if (!doubt) return copy;
    return {
      ...copy,
      doubt,
      whyUnknown: doubt,
      survives: perLoss(loss =>
        survives[loss].answer === 'no' ? survives[loss] : UNKNOWN[loss],
      ),
    };
  });
}

/** The app's current copies, and the losses that each PVC survives with them. */
export const currentCopies = memoize(
  (
    context: AssessContext,
  ): { copies: Copy[] } & Pick<Protection, 'survives' | 'volumes'> => {
    const backups = backupCopies(context);
    const reports = toolReports(context);
    const sources = reports.map(it => it.copies);
    const copies =
      backups.length > 0
        ? [...backups, ...sources.flat().filter(it => it.isWhole)]
        : [snapshotCopies(context), ...sources].flatMap(it =>
            withDoubts(context, it),
          );
    if (copies.length === 0) return { copies };
    const { claims } = appData(context);
    const names =
      backups.length > 0 || claims.length === 0 ? [context.set.name] : claims;
    const mayBeCopied = (name: string) =>
      reports.some(({ gaps }) =>
        gaps.some(
          ({ state, isPending, of = name }) =>
            state === 'unknown' && !isPending && of === name,
        ),
      );
    const volumes = names.map((name): ProtectedVolume => ({
      name,
      ...perLoss(loss => {
        const {
          survives = mayBeCopied(name) ? UNKNOWN : SURVIVES_NOTHING,
          source,
          takenAt,
        } = bestCopy(copies, name, loss) ?? {};
        const cell = survives[loss];
        return cell.answer === 'yes' ? { ...cell, source, takenAt } : cell;
      }),
    }));
    return {
      copies,
      volumes,
      survives: perLoss(loss =>
        ANSWERS.findLast(answer =>
          volumes.some(it => it[loss].answer === answer),
        )!,
      ),
    };
  },
);
