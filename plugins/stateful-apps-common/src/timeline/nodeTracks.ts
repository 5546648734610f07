import { evidence } from '../assess/checks/check';
import { listFirst } from '../lib/format';
import { AppView, NodeFacts } from '../model';
import { isKnown } from './isKnown';
import { Track } from './Track';

const SENTENCES: Record<NodeFacts['ready'], string> = {
  True: 'is ready again',
  False: 'is not ready any more',
  Unknown: 'does not report any more',
};

function whoIsOn({ identities }: AppView, node: string): string {
  const names = identities
    .filter(({ place }) => place?.node === node)
    .map(({ name }) => name);
  return names.length > 0 ? ` On it: ${listFirst(names)}.` : '';
}

/** Whether the nodes of its pods are ready. @internal */
export const nodeTrack: Track = {
  name: 'node',
  read({ inputs }) {
    if (!isKnown(inputs, 'nodes')) return undefined;
    return new Map(inputs.nodes.map(({ name, ready }) => [name, ready]));
  },
  describe({ subject, from, to }, { inputs, view }) {
    const node = inputs.nodes.find(({ name }) => name === subject);
    if (!node || !to || (!from && to === 'True')) return undefined;
    return {
      lane: 'cluster',
      reason: node.ready === 'True' ? 'NodeReady' : 'NodeNotReady',
      sentence: `The node ${subject} ${SENTENCES[node.ready]}.${whoIsOn(
        view,
        subject,
      )}`,
      evidence: [
        evidence(
          `Node/${subject}`,
          'status.conditions Ready',
          node.ready,
          node.readySince,
        ),
      ],
    };
  },
};
