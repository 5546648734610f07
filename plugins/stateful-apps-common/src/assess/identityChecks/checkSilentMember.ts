import { Evidence, MemberView } from '../../model';
import { evidence } from '../checks/check';
import { seenSince } from '../contextQueries';
import { answerStep } from './answerStep';
import { gossipOf } from './gossipOf';
import { IdentityCase } from '../checks/identity/IdentityCheck';
import { IdentityCheck } from './IdentityVerdict';
import { isStarting } from './isStarting';
import { returnMode } from '../consul/checks/memberFailureModes';
import { silenceMode } from './silenceMode';
import { silenceStep } from './silenceStep';

const REASON = 'MemberUnknown';

/** What came of asking it, if it was asked; of one that answers, what each says of it where they disagree. */
function factsOf(
  item: IdentityCase,
  { gossip, probedAt }: MemberView,
  why: string,
): Evidence[] {
  const { slot, consul } = item;
  const isDisputed = probedAt !== undefined && gossip === 'unknown';
  const said = isDisputed ? gossipOf(item, () => true) : [];
  if (said.length > 0) return said;
  const silent = consul?.unanswered.find(each => each.slot === slot);
  const at = probedAt ?? silent?.probe.at;
  return [evidence(`${at ? 'Consul' : 'Pod'}/${slot.name}`, 'probe', why, at)];
}

/** A Consul server that does not say what it is doing, or not enough of it. @internal */
export const checkSilentMember: IdentityCheck = item => {
  const { context, slot, view } = item;
  const { member } = view;
  if (!member) return undefined;
  const why = member.error ?? 'It gave no answer.';
  const facts = factsOf(item, member, why);
  if (isStarting(item)) {
    return {
      state: 'healing',
      mode: returnMode(item),
      reason: 'Starting',
      sentence: 'Its server has just started and has not answered yet.',
      next: answerStep(item),
      evidence: facts,
    };
  }
  const since = seenSince(context, [REASON], slot.ordinal);
  const mode = silenceMode(item, since);
  return {
    state: 'unknown',
    mode,
    reason: REASON,
    sentence: `Not known what its Consul server is doing: ${why}`,
    next: silenceStep(item, mode, since),
    evidence: facts,
  };
};
