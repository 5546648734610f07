import { LossKind, memoize, ProtectedVolume, Protection } from '../common';
import { AssessContext } from '../status/context';
import { SURVIVES_NOTHING } from '../status/volumes/snapshotStorage';
import { appData } from './evidence/appData';
import { doubtAbout, whyNotOnClaims } from './evidence/doubts';
import { Copy, covers, isInFuture } from './evidence/Source';
import { ANSWERS, perLoss, UNKNOWN } from './evidence/stores';
import { reportsOf } from './reports';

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

/** A copy that may lack the data promises nothing. Each source is doubted alone, so that it cannot spoil another. */
function withDoubts(context: AssessContext, copies: Copy[]): Copy[] {
  if (copies.length === 0) return copies;
  const [{ isWhole }] = copies;
  if (!isWhole && whyNotOnClaims(context)) return [];
  const early = copies.find(it => isInFuture(it.takenAt, context.now));
  const ofData = isWhole ? undefined : doubtAbout(context, copies);
  const shared = early
    ? `${early.source}: the time ${early.takenAt} is in the future, so the age of the copy is unknown. Check the cluster's clocks.`
    : ofData;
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
    const reports = reportsOf(context);
    // Consul is restored from its own backups, whatever else copies its PVCs.
    const hasOwnBackup = reports.some(it => !it.tool && it.copies[0]?.isWhole);
    const copies = reports
      .filter(it => it.isWhole ?? !hasOwnBackup)
      .flatMap(it => withDoubts(context, it.copies));
    if (copies.length === 0) return { copies };
    const { claims } = appData(context);
    const names =
      hasOwnBackup || claims.length === 0 ? [context.set.name] : claims;
    const mayBeCopied = (name: string) =>
      reports.some(({ gaps }) =>
        gaps.some(
          ({ code, isPending, of = name }) =>
            code === 'ToolUnknown' && !isPending && of === name,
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
