import { evidence } from '../../assess/checks/check';
import { Track } from '../Track';

/** The id that each Consul server keeps in its data directory. @internal */
export const nodeIdTrack: Track = {
  name: 'node-id',
  read({ view }) {
    return new Map(
      view.identities.map(({ ordinal, member }) => [
        String(ordinal),
        member?.nodeId,
      ]),
    );
  },
  describe({ subject, from, to }, { view }) {
    const identity = view.identities.find(it => String(it.ordinal) === subject);
    if (!identity || !from || !to) return undefined;
    const { ordinal, name, member } = identity;
    return {
      lane: 'member',
      ordinal,
      reason: 'StartedWithoutData',
      sentence: `${name} started without its earlier data: it has a new Consul node id.`,
      evidence: [
        evidence(`Consul/${name}`, '/v1/agent/self', to, member?.probedAt),
      ],
    };
  },
};
