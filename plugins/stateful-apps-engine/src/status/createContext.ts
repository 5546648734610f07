import {
  AppInputs,
  memoizeFrozen,
  NodeFacts,
  ResourceFreshness,
  ResourceName,
  StatefulSetFacts,
} from '../common';
import { completeSet } from './completeSet';
import { AssessContext, IdentitySlot } from './context';

/**
 * Limit on the listed replicas. Kubernetes supports 3,000 pods per namespace.
 */
const IDENTITIES = 3000;

export function buildSlots(inputs: AppInputs): IdentitySlot[] {
  const set = inputs.statefulSet;
  const slots = new Map<number, IdentitySlot>();
  const end = set.startOrdinal + Math.min(set.replicas, IDENTITIES);
  for (let ordinal = set.startOrdinal; ordinal < end; ordinal += 1) {
    const name = `${set.name}-${ordinal}`;
    slots.set(ordinal, { ordinal, name, role: 'replica' });
  }
  let condemned = false;
  for (const pod of inputs.pods) {
    const { ordinal } = pod;
    if (ordinal === undefined || pod.name !== `${set.name}-${ordinal}`)
      continue;
    const slot = slots.get(ordinal);
    if (slot) slot.pod = pod;
    else if (slots.size < 2 * IDENTITIES) {
      condemned = true;
      slots.set(ordinal, { ordinal, name: pod.name, role: 'condemned', pod });
    }
  }
  for (const pod of inputs.namesakes ?? []) {
    const slot = pod.ordinal !== undefined && slots.get(pod.ordinal);
    if (slot) slot.foreignPod = pod;
  }
  const list = [...slots.values()];
  return condemned ? list.sort((a, b) => a.ordinal - b.ordinal) : list;
}

function byName<T extends { name: string }>(items: readonly T[]) {
  const map = new Map<string, T>();
  for (const item of items) map.set(item.name, item);
  return map;
}

const nodesByName = memoizeFrozen((nodes: readonly NodeFacts[]) =>
  byName(nodes),
);

function byResource(items: readonly ResourceFreshness[]) {
  const map = new Map<ResourceName, ResourceFreshness>();
  for (const item of items) map.set(item.resource, item);
  return map;
}

/** A volume that can be mounted on only one node is on the node where its pod runs. */
function locateSingleCopies({
  persistentVolumes,
  claims,
  pods,
  nodes,
}: AppInputs): AppInputs['persistentVolumes'] {
  if (!persistentVolumes.some(it => it.singleCopy === 'holds-pod'))
    return persistentVolumes;
  return persistentVolumes.map(volume => {
    if (volume.singleCopy !== 'holds-pod') return volume;
    const claim = claims.find(it => it.volumeName === volume.name);
    const user = pods.find(
      ({ phase, volumes }) =>
        phase === 'Running' &&
        volumes.some(it => claim && it.claimName === claim.name),
    );
    const node = nodes.find(it => it.name === user?.nodeName);
    return node ? { ...volume, pinnedToNodes: [node.name] } : volume;
  });
}

export function createContext(inputs: AppInputs): AssessContext {
  const slots = buildSlots(inputs);
  return {
    inputs,
    set: completeSet(inputs, slots),
    now: Date.parse(inputs.silentSince ?? inputs.now),
    freshness: byResource(inputs.freshness),
    slots,
    claims: byName(inputs.claims),
    persistentVolumes: byName(locateSingleCopies(inputs)),
    nodes: nodesByName(inputs.nodes),
  };
}

/**
 * The StatefulSet with everything known about its app. What its Consul agents
 * report, or last reported, outranks the pod template. Plans use this, and so
 * must the code that executes them.
 *
 * Pure; does not throw.
 */
export function completedSet(inputs: AppInputs): StatefulSetFacts {
  return createContext(inputs).set;
}
