import { AppInputs, ResourceFreshness, ResourceName } from '../../model';
import { AssessContext } from './AssessContext';
import { buildSlots } from './';
import { completeSet } from '../completeSet';

function byName<T extends { name: string }>(items: readonly T[]) {
  const map = new Map<string, T>();
  for (const item of items) map.set(item.name, item);
  return map;
}

function byResource(items: readonly ResourceFreshness[]) {
  const map = new Map<ResourceName, ResourceFreshness>();
  for (const item of items) map.set(item.resource, item);
  return map;
}

/** @internal */
export function createContext(inputs: AppInputs): AssessContext {
  const slots = buildSlots(inputs);
  return {
    inputs,
    set: completeSet(inputs, slots),
    now: Date.parse(inputs.now),
    freshness: byResource(inputs.freshness),
    slots,
    claims: byName(inputs.claims),
    persistentVolumes: byName(inputs.persistentVolumes),
    nodes: byName(inputs.nodes),
  };
}
