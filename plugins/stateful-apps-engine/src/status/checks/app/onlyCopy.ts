import { AppVerdict, listNames, shellCommand } from '../../../common';
import { AssessContext, IdentitySlot } from '../../context';
import { singleCopies } from '../../losses/copies';
import { remainingCopies } from '../../losses/deletionCost';
import { losesDataTo } from '../../losses/losesDataTo';
import { operatorStep } from '../../nextStep';
import { isPinnedToHost, pinnedNodes } from '../../nodeAffinity';
import {
  canDelayKarpenter,
  DO_NOT_DISRUPT,
  drainOf,
  drainUnder,
  NodeDrain,
} from '../../placement/nodeDrain';
import { boundVolumes } from '../../placement/scheduler';
import { AppCase } from '../AppCheck';

/** The drain of the node that has a replica's data. A local volume stays there after its pod is evicted. */
function drainOfData(
  context: AssessContext,
  slot: IdentitySlot,
): NodeDrain | undefined {
  if (slot.pod?.nodeName) return drainUnder(context, slot);
  return boundVolumes(context, slot)
    .flatMap(it => (it && isPinnedToHost(it) && pinnedNodes(context, it)) || [])
    .map(name => drainOf(context.nodes.get(name)))
    .find(it => it?.isRemoval);
}

/** Those of the threatened replicas whose data no other replica is known to have. */
function onlyCopies(
  { context, consul }: AppCase,
  threatened: readonly IdentitySlot[],
): { slots: IdentitySlot[]; isCertain: boolean } {
  if (!consul) {
    const { slots = [], isCertain = false } = singleCopies(context) ?? {};
    return { slots: threatened.filter(it => slots.includes(it)), isCertain };
  }
  const copies = remainingCopies(context, []);
  const isLast = copies.every(it => threatened.includes(it));
  const areOthersGone = consul.quorumLost
    ? !consul.canReturn
    : consul.voters.size <= copies.length;
  return { slots: isLast ? copies : [], isCertain: areOthersGone };
}

/**
 * Puts first that the only copy of the data is on a node that leaves. A cordon
 * alone counts only without a quorum, because it is routine otherwise.
 */
export function withOnlyCopy(item: AppCase, verdict: AppVerdict): AppVerdict {
  const { context } = item;
  const isQuorumLost = verdict.reason === 'QuorumLost';
  const threatened = context.slots.filter(slot => {
    const drain = drainOfData(context, slot);
    return (
      drain &&
      (drain.isRemoval || isQuorumLost) &&
      losesDataTo(drain, context, slot)
    );
  });
  if (threatened.length === 0) return verdict;
  const { slots, isCertain } = onlyCopies(item, threatened);
  if (slots.length === 0) return verdict;
  const drain = drainOfData(context, slots[0])!;
  const here = slots.filter(
    it => drainOfData(context, it)?.node === drain.node,
  );
  const placed = here.filter(({ pod }) => pod?.nodeName);
  const names = listNames(here.map(({ name }) => name));
  const unprotected = placed
    .filter(
      ({ pod }) =>
        drain.isKarpenter && !pod?.isDoNotDisrupt && canDelayKarpenter(pod),
    )
    .map(({ name }) => name);
  const delay =
    unprotected.length > 0
      ? ` To delay the eviction, annotate ${listNames(unprotected)} with ${DO_NOT_DISRUPT}.`
      : '';
  const warning = `${drain.node} ${drain.condition}, and ${isCertain ? 'has' : 'may have'} the only copy of the data, in ${names}. Save the data now${placed.length > 0 ? '' : ", from that node's disk"}.`;
  return {
    ...verdict,
    sentence: `${warning}${isQuorumLost ? '' : delay} ${verdict.sentence}`,
    evidence: [drain.evidence, ...verdict.evidence],
    ...(isQuorumLost &&
      drain.isRemoval &&
      placed.length > 0 && {
        next: operatorStep(
          `Open the quorum repair now. If a precheck refuses it, NobodyElseActs has the command that saves the data.${delay}`,
          delay
            ? shellCommand`kubectl -n ${context.set.namespace} annotate --overwrite pod ${unprotected} ${DO_NOT_DISRUPT}`
            : undefined,
        ),
      }),
  };
}
