import { evidence } from '../../assess/checks/check';
import { Observation } from '../Observation';
import { servers } from '../servers';
import { Track } from '../Track';

const LEADER = 'leader';
const NONE = 'none';
/** Stands for a term that the leader does not tell. */
const UNTOLD = '?';

/** The term that the leader itself tells. */
function termOf({ inputs, view, pods }: Observation): number | undefined {
  const ordinal = servers(view)?.get(view.quorum?.leader ?? '')?.ordinal;
  const pod = ordinal === undefined ? undefined : pods.get(ordinal);
  const probe = pod && inputs.probes.get(pod.uid);
  return probe?.kind === 'consul' ? probe.raft?.term : undefined;
}

/** Who leads, and since which election. @internal */
export const leaderTrack: Track = {
  name: 'leader',
  read(now, before) {
    const { quorum } = now.view;
    if (!quorum) return undefined;
    const { leader, canLose } = quorum;
    if (!leader) {
      return canLose === undefined ? undefined : new Map([[LEADER, NONE]]);
    }
    const last = before(LEADER);
    const term = termOf(now);
    // One that does not tell its term is the one of before, as far as is known.
    const isSame = term === undefined && last?.startsWith(`${leader} `);
    return new Map([[LEADER, isSame ? last : `${leader} ${term ?? UNTOLD}`]]);
  },
  describe({ from, to }, { view }) {
    if (to === NONE) {
      return {
        lane: 'member',
        reason: 'LeaderLost',
        sentence:
          'No server leads any more: writes are refused until one does.',
        evidence: [
          evidence(`StatefulSet/${view.ref.name}`, '/v1/status/leader', '""'),
        ],
      };
    }
    const leader = view.quorum?.leader;
    if (!leader || !to || from === `${leader} ${UNTOLD}`) return undefined;
    const ordinal = servers(view)?.get(leader)?.ordinal;
    const term = to.slice(leader.length + 1);
    const again = from?.startsWith(`${leader} `) ? ' again' : '';
    const when = term === UNTOLD ? '' : `, for term ${term}`;
    return {
      lane: 'member',
      ...(ordinal !== undefined && { ordinal }),
      reason: 'LeaderElected',
      sentence: `${leader} was elected leader${again}${when}.`,
      evidence: [evidence(`Consul/${leader}`, '/v1/status/leader', leader)],
    };
  },
};
