import { execCommand, quote } from '../../../common';
import { gossipFacts, voterFacts } from '../../consul/evidence';
import {
  canTransferLeadership,
  transferUnsupportedReason,
} from '../../consul/leadershipTransfer';
import { RosterEntry } from '../../consul/RosterEntry';
import { AssessContext, IdentitySlot } from '../../context';
import { serverContainer } from '../../contextQueries';
import { operatorStep } from '../../nextStep';
import { hostOf } from '../../observed/addresses';
import { THRESHOLDS } from '../../thresholds';
import { AppCheck } from '../AppCheck';

/**
 * Whether the leader lists a voter as leaving, with its old Raft address,
 * although it has been back for a while.
 */
function isHeldForLeaving(
  context: AssessContext,
  leader: IdentitySlot,
  { slot, words, raft }: RosterEntry,
): boolean {
  const observation = words.get(leader.ordinal);
  if (!slot || !raft || observation?.status !== 'leaving') return false;
  const { startedAt = '' } = serverContainer(context, slot) ?? {};
  return (
    observation.address !== hostOf(raft.address) &&
    observation.at - Date.parse(startedAt) > THRESHOLDS.memberFailed
  );
}

/**
 * A server that was killed and restarted immediately at a new address can stay
 * "leaving" on the leader indefinitely. It votes and receives the log, but a
 * leader updates only members that it lists as alive. This check runs last,
 * because other activity, especially a rollout, usually changes the leader.
 */
export const checkFormerAddress: AppCheck = {
  modes: ['MemberFailed'],
  check({ context, consul }) {
    const leader = consul?.leader.entry?.slot;
    if (!consul || !leader) return undefined;
    const voters = [...consul.voters.keys()];
    const held = voters.find(it => isHeldForLeaving(context, leader, it));
    const next = voters.find(
      ({ slot }) =>
        slot &&
        slot !== leader &&
        slot !== held?.slot &&
        held?.words.get(slot.ordinal)?.status === 'alive',
    );
    if (!held || !next) return undefined;
    const version = consul.leader.entry?.build;
    return {
      state: 'needs-person',
      reason: 'MemberFailed',
      sentence: `The leader, ${leader.name}, still lists ${held.name} as leaving, although it is back and is a voter. Raft keeps its old address. ${consul.quorum.sentence}`,
      next: canTransferLeadership(version)
        ? operatorStep(
            `Transfer leadership to ${next.name}, which knows the current address of ${held.name}. Writes resume within a second.`,
            execCommand(
              context.set,
              leader.name,
              `consul operator raft transfer-leader -id=${quote(next.nodeId ?? '')}`,
            ),
          )
        : operatorStep(
            `Restart ${leader.name} from its menu, so that another server becomes the leader. ${transferUnsupportedReason(version)}`,
          ),
      evidence: [
        ...gossipFacts(
          consul.views,
          held,
          (_, reporter) => reporter === leader || reporter === next.slot,
        ),
        ...voterFacts(context, consul, [held]),
      ],
    };
  },
};
