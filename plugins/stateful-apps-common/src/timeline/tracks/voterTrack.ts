import { evidence } from '../../assess/checks/check';
import { servers } from '../servers';
import { Track } from '../Track';

const VOTER = 'voter';
const NO_VOTE = 'no vote';

/** Which servers have a vote in raft. @internal */
export const voterTrack: Track = {
  name: 'voter',
  read({ view }) {
    const known = servers(view);
    if (!known) return undefined;
    return new Map(
      [...known].map(([name, { member }]) => {
        if (member.voter === undefined) return [name, undefined];
        return [name, member.voter ? VOTER : NO_VOTE];
      }),
    );
  },
  describe({ subject, from, to }, { view }) {
    const server = servers(view)?.get(subject);
    if (!server || !to || (!from && to === NO_VOTE)) return undefined;
    const { ordinal, member } = server;
    const gains = to === VOTER;
    return {
      lane: 'member',
      ...(ordinal !== undefined && { ordinal }),
      reason: gains ? 'BecameVoter' : 'LostVote',
      sentence: gains
        ? `${subject} has become a voter.`
        : `${subject} has no vote any more.`,
      evidence: [
        evidence(
          `Consul/${subject}`,
          '/v1/operator/raft/configuration',
          to,
          member.probedAt,
        ),
      ],
    };
  },
};
