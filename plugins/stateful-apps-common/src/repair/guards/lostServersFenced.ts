import { execCommand } from '../../shell/execIn';
import { Guard } from '../consul/guards/Guard';

/** @internal */
export const lostServersFencedGuard: Guard = {
  name: 'LostServersFenced',
  check({ lost, survivors: [survivor], context }) {
    const fenceEvidence = lost.flatMap(({ fence }) => fence.evidence);
    // Voters that nobody reaches are called “(unknown)” there.
    const peers =
      survivor &&
      execCommand(
        context.set,
        survivor.name,
        'consul operator raft list-peers -stale',
      );
    const open = lost.filter(({ fence }) => fence.state === 'open');
    const waiting = lost.filter(({ fence }) => fence.state === 'waiting');
    const [first] = [...open, ...waiting];
    if (first) {
      const { name, nodeId, fence } = first;
      const { command = peers } = fence;
      const id = nodeId ? ` (node id ${nodeId})` : '';
      return {
        outcome: open.length > 0 ? 'fail' : 'unknown',
        sentence: `${name}${id} ${fence.why}.`,
        evidence: fenceEvidence,
        ...(command && { command }),
      };
    }
    return {
      outcome: 'pass',
      sentence:
        lost.length > 0
          ? lost.map(({ name, fence }) => `${name} ${fence.why}.`).join(' ')
          : 'No other server was ever in raft.',
      evidence: fenceEvidence,
      ...(peers && { command: peers }),
    };
  },
};
