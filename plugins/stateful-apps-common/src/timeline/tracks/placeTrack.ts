import { evidence } from '../../assess/checks/check';
import { isKnown } from '../isKnown';
import { Track } from '../Track';

/** The node that each identity is on. @internal */
export const placeTrack: Track = {
  name: 'place',
  read({ inputs, view, pods }) {
    if (!isKnown(inputs, 'pods')) return undefined;
    return new Map(
      view.identities.map(({ ordinal }) => [
        String(ordinal),
        pods.get(ordinal)?.nodeName,
      ]),
    );
  },
  describe({ subject, from, to }, { view }) {
    const identity = view.identities.find(it => String(it.ordinal) === subject);
    if (!identity || !from || !to) return undefined;
    const { ordinal, name } = identity;
    return {
      lane: 'identity',
      ordinal,
      reason: 'PodMoved',
      sentence: `${name} is on ${to} now, and was on ${from}.`,
      evidence: [evidence(`Pod/${name}`, 'spec.nodeName', to)],
    };
  },
};
