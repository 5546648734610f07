import { AppView, listFirst, NodeFacts } from '../common';
import { evidence } from '../status/evidence';
import { isKnown, Track } from './Track';

const SENTENCES: Record<NodeFacts['ready'], string> = {
  True: 'is ready again',
  False: 'is no longer ready',
  Unknown: 'is unreachable',
};

function describePodsOn({ identities }: AppView, node: string): string {
  const names = identities
    .filter(({ place }) => place?.node === node)
    .map(({ name }) => name);
  return names.length > 0 ? ` Pods on it: ${listFirst(names)}.` : '';
}

/** Whether the nodes of its pods are ready. */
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
      sentence: `Node ${subject} ${SENTENCES[node.ready]}.${describePodsOn(view, subject)}`,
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

const CORDONED = 'cordoned';

/**
 * Whether the nodes of the pods are cordoned, which is the first sign of a
 * drain.
 */
export const cordonTrack: Track = {
  name: 'cordon',
  read({ inputs }) {
    if (!isKnown(inputs, 'nodes')) return undefined;
    return new Map(
      inputs.nodes.map(({ name, unschedulable }) => [
        name,
        unschedulable ? CORDONED : 'open',
      ]),
    );
  },
  describe({ subject, from, to }) {
    const isCordoned = to === CORDONED;
    if (!to || (!from && !isCordoned)) return undefined;
    return {
      lane: 'cluster',
      reason: isCordoned ? 'NodeCordoned' : 'NodeUncordoned',
      sentence: isCordoned
        ? `Node ${subject} was cordoned and is unschedulable.`
        : `Node ${subject} was uncordoned.`,
      evidence: [
        evidence(`Node/${subject}`, 'spec.unschedulable', String(isCordoned)),
      ],
    };
  },
};

/** The node that each replica runs on. */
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
      sentence: `${name} moved from ${from} to ${to}.`,
      evidence: [evidence(`Pod/${name}`, 'spec.nodeName', to)],
    };
  },
};
