import { evidence } from '../../assess/checks/check';
import { isKnown } from '../isKnown';
import { Track } from '../Track';

const CLOSED = 'cordoned';

/** Whether the nodes of its pods take new ones: the first sign of a drain. @internal */
export const cordonTrack: Track = {
  name: 'cordon',
  read({ inputs }) {
    if (!isKnown(inputs, 'nodes')) return undefined;
    return new Map(
      inputs.nodes.map(({ name, unschedulable }) => [
        name,
        unschedulable ? CLOSED : 'open',
      ]),
    );
  },
  describe({ subject, from, to }) {
    const isClosed = to === CLOSED;
    if (!to || (!from && !isClosed)) return undefined;
    return {
      lane: 'cluster',
      reason: isClosed ? 'NodeCordoned' : 'NodeUncordoned',
      sentence: isClosed
        ? `The node ${subject} is cordoned: it takes no new pods.`
        : `The node ${subject} takes new pods again.`,
      evidence: [
        evidence(`Node/${subject}`, 'spec.unschedulable', String(isClosed)),
      ],
    };
  },
};
