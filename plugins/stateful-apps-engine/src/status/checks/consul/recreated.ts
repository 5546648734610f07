import {
  ANNOTATION_ACCEPTED_LOSS,
  AppVerdict,
  RaftMark,
  wholeSeconds,
} from '../../../common';
import { acceptLossCommand } from '../../acceptedLoss';
import { ConsulFinding } from '../../consul/assessConsul';
import { bootstrapTokenStep } from '../../consul/helmChart';
import { hasProbablyLostData } from '../../consul/tokenRejection';
import { AssessContext } from '../../context';
import { evidence } from '../../evidence';
import { operatorStep } from '../../nextStep';
import { AppCheck } from '../AppCheck';
import { describeBackups } from './describeBackups';

/** The new cluster hides its log, so the record cannot confirm the loss. */
function probablyRecreated(
  context: AssessContext,
  { views }: ConsulFinding,
): AppVerdict {
  return {
    state: 'needs-person',
    reason: 'RecreatedEmpty',
    sentence:
      'The data is probably lost. Every server started empty, and the cluster does not recognize the ACL token.',
    next: operatorStep(
      `${bootstrapTokenStep(context.set, { areAllEmpty: true })} Then restore a backup. ${describeBackups(context)}`,
    ),
    evidence: views.flatMap(({ slot, probe: { errors, at } }) =>
      errors
        .filter(it => it.rejectedTokenSource)
        .slice(0, 1)
        .map(it =>
          evidence(`Consul/${slot.name}`, it.endpoint, it.message, at),
        ),
    ),
  };
}

/** An observed loss is recorded within this time of the new servers' start. */
const OBSERVED_MS = 5 * 60_000;

/** A backend that was down records a loss at its own start, which says nothing about when it happened. */
function describeMissedLoss(
  { inputs }: AssessContext,
  { at, highest }: { at: string; highest: RaftMark },
): string {
  const starts = inputs.pods
    .flatMap(pod => pod.containers)
    .flatMap(it => (!it.init && it.startedAt ? Date.parse(it.startedAt) : []));
  const startedAt = Math.max(...starts);
  return startedAt > Date.parse(highest.at) &&
    startedAt < Date.parse(at) - OBSERVED_MS
    ? ` The loss happened between ${wholeSeconds(highest.at)} and ${wholeSeconds(new Date(startedAt).toISOString())}.`
    : '';
}

/**
 * New servers that find no server with data form an empty cluster within
 * seconds. A server recovered with peers.json continues with whatever data it
 * has. Every health check then passes, so only the recorded history shows the
 * loss.
 */
export const checkRecreated: AppCheck = {
  modes: ['RecreatedEmpty', 'OutdatedDataLead'],
  check({ context, consul }) {
    const { raft } = context.inputs;
    if (consul && hasProbablyLostData(context))
      return probablyRecreated(context, consul);
    if (!consul || !raft?.lost) return undefined;
    const { at, highest, outdated } = raft.lost;
    const { name } = context.set;
    const markOf = (mark: RaftMark) =>
      evidence(
        `Consul/${name}-${mark.ordinal}`,
        '/v1/agent/self Stats.raft',
        `node ${mark.nodeId}, term ${mark.lastTerm}, index ${mark.lastIndex}`,
        mark.at,
      );
    const command = acceptLossCommand(context.set);
    const shared: Pick<AppVerdict, 'state' | 'since' | 'evidence'> = {
      state: 'needs-person',
      since: wholeSeconds(at),
      evidence: [markOf(highest), markOf(raft.highest)],
    };
    if (outdated) {
      return {
        ...shared,
        reason: 'OutdatedDataLead',
        sentence: `A server that had left Raft is the leader, with outdated data. Later writes are missing.`,
        next: operatorStep(
          `Do not let another server return with its data while this one is the leader: Raft would mix the diverged logs or delete the newer writes, without an error. Recover the missing writes from the other servers' data or a backup. When there is nothing more to recover, accept the loss with the annotation ${ANNOTATION_ACCEPTED_LOSS}. ${describeBackups(context)}`,
          command,
        ),
      };
    }
    const { emptied } = context.inputs;
    if (emptied?.isDoubtful && emptied.at >= at) {
      return {
        ...shared,
        reason: 'RecreatedEmpty',
        sentence:
          'A backup was restored after a data loss, but it is unknown whether it has the lost data.',
        next: operatorStep(
          'Check the data. If it is right, accept the loss. Otherwise restore another backup.',
          command,
        ),
      };
    }
    const byHand = raft.clusterId?.replacedBy
      ? ''
      : ' After a restore by hand, accept the loss too, because no cluster ID can confirm the restore.';
    return {
      ...shared,
      reason: 'RecreatedEmpty',
      sentence:
        at === raft.emptiedAt
          ? 'All data was lost again. A backup of the emptied cluster was restored.'
          : `All data was lost. New servers have formed an empty cluster that looks healthy.${describeMissedLoss(context, raft.lost)}`,
      next: operatorStep(
        `Restore a backup, or accept the loss.${byHand} ${describeBackups(context)}`,
        command,
      ),
    };
  },
};
