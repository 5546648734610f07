import {
  DEFAULT_LOSSES,
  listNames,
  LOSS_KINDS,
  LossKind,
  memoize,
} from '../common';
import { AssessContext } from '../status/context';
import { bestCopy, currentCopies } from './currentCopies';
import { Copy, covers, Gap } from './evidence/Source';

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
function describeLimits(context: AssessContext, subject: string): string {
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
  return ` ${subject} ${isCertain ? 'are' : 'may be'} lost with ${names}.`;
}

type Answer = Pick<Gap, 'code' | 'reason'> & Pick<Copy, 'isStated'>;

/** What the current copies are worth, if they cover all data. */
export const judgeCopies = memoize(
  (context: AssessContext): Answer | undefined => {
    const { copies, volumes } = currentCopies(context);
    if (
      !volumes?.every(({ name }) =>
        copies.some(it => covers(it, name) && !it.isEarlier),
      )
    )
      return undefined;
    /** The flaw of a PVC's copies, if none of them is free of it. */
    const flawOf = (key: 'whyUnusable' | 'doubt') =>
      volumes
        .map(({ name }) => copies.filter(it => covers(it, name)))
        .find(own => own.every(it => it[key]))?.[0][key];
    const required = LOSS_KINDS.filter(it =>
      (context.inputs.mustSurvive ?? DEFAULT_LOSSES).includes(it),
    );
    const cells = required.flatMap(loss =>
      volumes.map(it => ({
        loss,
        name: it.name,
        ...it[loss],
        copy: bestCopy(copies, it.name, loss)!,
      })),
    );
    const unusable = flawOf('whyUnusable');
    if (unusable) return { code: 'CopyUnusable', reason: unusable };
    const lost = cells.find(it => it.answer === 'no');
    // No statement about the location helps if a known answer is No.
    const unknown =
      lost && lost.basis !== 'assumed'
        ? undefined
        : cells.find(it => it.answer === 'unknown');
    const doubt = flawOf('doubt');
    if (doubt) return { code: 'CopyInDoubt', reason: doubt };
    if (unknown?.copy.whyUnknown)
      return { code: 'LocationUnknown', reason: unknown.copy.whyUnknown };
    if (lost) {
      const { copy, loss } = lost;
      const [what, fix] = copy.snapshot
        ? ['snapshots', FIXES[loss]]
        : ['backups', `Add a backup outside ${nameLoss(loss)}.`];
      return {
        code: 'LocalOnly',
        reason: `The ${what} of ${copy.of} ${lostWith(copy, loss)} ${nameLoss(loss, copy.node)}. ${fix}`,
      };
    }
    const sound = copies.filter(it => !it.doubt && !it.whyUnusable);
    const sources = [...new Set(sound.map(it => it.source))];
    const summary = sources.length === 1 && sound[0].summary;
    // A checked copy may cover the data, and still be lost with it.
    const isStated = cells.some(({ name, loss }) =>
      sound.every(
        it =>
          it.isStated ||
          !covers(it, name) ||
          it.survives[loss].answer !== 'yes',
      ),
    );
    return {
      code: 'Covered',
      ...(isStated && { isStated }),
      reason: summary
        ? summary + describeLimits(context, 'The copies')
        : `${listNames(sources)} cover all data.${describeLimits(context, 'They')}`,
    };
  },
);
