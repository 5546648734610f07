import { shellCommand } from '../../../lib/shell';
import { evidence } from '../../checks/check';
import { nextStep } from '../../checks/nextStep.part';
import { operatorStep } from '../../checks/personStep';
import { isLeaderless } from '../isLeaderless';
import { leaderSilence } from '../leaderSilence';
import { ServerView } from '../ServerView.part';
import { seenSince } from '../../contextQueries';
import { timeSince } from '../../context/timeSince';
import { THRESHOLDS } from '../../thresholds';
import { IdentityCheck } from '../../identityChecks/IdentityVerdict';

/** Servers are asked one after the other, and elect within less. */
const MOMENT_MS = 2_000;
const LEADER_UNSEEN = 'LeaderNotSeen';
const OF_BEFORE = 'LeaderJustElected';

function whatIsWrong(own: ServerView, leader: string): string | undefined {
  if (isLeaderless(own)) {
    return `Its server knows no leader, though others name ${leader}.`;
  }
  const silence = leaderSilence(own);
  return silence === undefined
    ? undefined
    : `Its server has not heard its leader for ${Math.round(
        silence / 1000,
      )} s.`;
}

/** Whether a server said that it has no leader when the others had not asked for one yet, or just had one. */
function isOfBefore(own: ServerView, leader: ServerView | undefined): boolean {
  return (
    isLeaderless(own) &&
    leader !== undefined &&
    Date.parse(leader.probe.at) > Date.parse(own.probe.at) - MOMENT_MS
  );
}

/** A server without a leader where others have one: between two elections for a moment, or cut off. @internal */
export const checkLeaderSeen: IdentityCheck = ({ context, slot, consul }) => {
  const leader = consul?.leader.entry;
  const own = consul?.views.find(view => view.slot === slot);
  const sentence = own && leader && whatIsWrong(own, leader.name);
  if (!sentence) return undefined;
  const facts = [
    evidence(
      `Consul/${slot.name}`,
      '/v1/status/leader',
      `${own.probe.leader || '""'}, last contact ${
        own.probe.raft?.lastContactMs ?? 'unknown'
      } ms ago`,
      own.probe.at,
    ),
  ];
  const since = seenSince(context, [LEADER_UNSEEN, OF_BEFORE], slot.ordinal);
  const isLasting = (timeSince(context, since) ?? 0) > THRESHOLDS.disagreement;
  const told = consul?.views.find(view => view.slot === leader.slot);
  if (!isLasting && isOfBefore(own, told)) {
    return {
      state: 'healing',
      mode: 'Electing',
      reason: OF_BEFORE,
      since,
      sentence: `Its server did not know yet that ${leader.name} leads.`,
      next: nextStep(
        'It follows within seconds.',
        since,
        THRESHOLDS.disagreement,
      ),
      evidence: facts,
    };
  }
  return {
    state: 'unknown',
    mode: isLasting ? 'ViewsDisagree' : 'Changing',
    reason: LEADER_UNSEEN,
    since,
    sentence,
    next: isLasting
      ? operatorStep(
          'Look at its log and at the network between the servers: raft may be cut off while gossip goes on. Repair nothing before they agree.',
          shellCommand`kubectl -n ${context.set.namespace} logs ${slot.name}`,
        )
      : nextStep(
          'Between two elections it finds its leader within seconds.',
          since,
          THRESHOLDS.disagreement,
        ),
    evidence: facts,
  };
};
