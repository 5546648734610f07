import { listNames, LOSS_KINDS, LossKind, Protection } from '../../common';
import { AssessContext } from '../context';
import { bestCopy, Copy, currentCopies, perLoss } from './currentCopies';
import { doubtAbout, whyNotOnClaims } from './doubts';

const DEFAULT_LOSSES: readonly LossKind[] = ['pvc', 'node'];

const FIXES: Record<LossKind, string> = {
  pvc: 'Use a VolumeSnapshotClass that stores snapshots apart from their volume.',
  node: 'Add a backup outside the node.',
  namespace: 'Use a VolumeSnapshotClass with deletionPolicy: Retain.',
  cluster: 'Add a backup outside the cluster.',
};

function nameLoss(loss: LossKind, node?: string): string {
  if (loss === 'pvc') return 'the PVC';
  return (loss === 'node' && node) || `the ${loss}`;
}

const lostWith = (copy: Copy, loss: LossKind) =>
  copy.survives[loss].basis === 'assumed'
    ? 'may be lost with'
    : 'are lost with';

/** The losses that the copies need not survive, and do not. */
function describeLimits(context: AssessContext): string {
  const { volumes = [] } = currentCopies(context);
  const lost = LOSS_KINDS.filter(loss =>
    volumes.some(it => it[loss].answer !== 'yes'),
  );
  if (lost.length === 0) return '';
  const isCertain = lost.every(loss =>
    volumes.some(
      it => it[loss].answer === 'no' && it[loss].basis !== 'assumed',
    ),
  );
  const names = lost.map(it => nameLoss(it)).join(' or ');
  return ` They ${isCertain ? 'are' : 'may be'} lost with ${names}.`;
}

/** The state that the current copies give, if they cover all data. */
export function judgeCopies(
  context: AssessContext,
): Pick<Protection, 'state' | 'reason'> | undefined {
  const { copies, isComplete, volumes = [] } = currentCopies(context);
  if (!isComplete || (copies[0].snapshot && whyNotOnClaims(context)))
    return undefined;
  const required = LOSS_KINDS.filter(it =>
    (context.inputs.mustSurvive ?? DEFAULT_LOSSES).includes(it),
  );
  const cells = required.flatMap(loss =>
    volumes.map(it => ({
      loss,
      ...it[loss],
      copy: bestCopy(copies, it.name, loss)!,
    })),
  );
  const unusable = copies.find(it => it.whyUnusable)?.whyUnusable;
  if (unusable) return { state: 'unprotected', reason: unusable };
  const lost = cells.find(it => it.answer === 'no');
  // No statement about the location helps if a known answer is No.
  const unknown =
    lost && lost.basis !== 'assumed'
      ? undefined
      : cells.find(it => it.answer === 'unknown');
  const doubt = doubtAbout(context, copies) ?? unknown?.copy.whyUnknown;
  if (doubt) return { state: 'unknown', reason: doubt };
  if (lost) {
    const { copy, loss } = lost;
    const what = copy.snapshot ? 'snapshots' : 'backups';
    return {
      state: 'local',
      reason: `The ${what} of ${copy.of} ${lostWith(copy, loss)} ${nameLoss(loss, copy.node)}. ${FIXES[loss]}`,
    };
  }
  const sources = listNames([...new Set(copies.map(it => it.source))]);
  return {
    state: 'protected',
    reason: `${sources} cover all data.${describeLimits(context)}`,
  };
}

/** The answers to show. A copy that may lack the data promises nothing. */
export function survivalOf(
  context: AssessContext,
): Pick<Protection, 'survives' | 'volumes'> {
  const { copies, survives, volumes } = currentCopies(context);
  if (!survives || !volumes || (copies[0].snapshot && whyNotOnClaims(context)))
    return {};
  if (!doubtAbout(context, copies)) return { survives, volumes };
  return {
    survives: perLoss(loss => (survives[loss] === 'no' ? 'no' : 'unknown')),
    volumes: volumes.map(it => ({
      name: it.name,
      ...perLoss(loss =>
        it[loss].answer === 'no' ? it[loss] : ({ answer: 'unknown' } as const),
      ),
    })),
  };
}
