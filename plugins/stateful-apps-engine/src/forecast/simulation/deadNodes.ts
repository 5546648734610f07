import { ForecastBlocker } from '../../common';
import { Simulation } from './Simulation';

/** A pod on a node that is down does not terminate, so it gets no successor. */
export function deadNodeBlocker(
  { subject, returned }: Simulation,
  ordinal: number,
): ForecastBlocker | undefined {
  const { name, pod, place } = subject.identities.get(ordinal) ?? {};
  const node = subject.context.nodes.get(place?.node ?? '');
  // A plan has its own prechecks for such a pod, and may force its deletion.
  if (subject.assumesNode || !pod || !node) return undefined;
  if (node.ready === 'True' || returned.has(node.name)) return undefined;
  return {
    reason: 'NodeLost',
    object: `Node/${node.name}`,
    sentence: `${node.name} is down, so ${name} cannot terminate, and a drain cannot finish. Start the node, or force-delete the pod once its host is permanently off.`,
  };
}

/** Records that a drain waits for these pods, if their node is down. Returns whether it is. */
export function blockOnDeadNode(
  simulation: Simulation,
  ordinals: number[],
): boolean {
  const blockers = ordinals.flatMap(
    it => deadNodeBlocker(simulation, it) ?? [],
  );
  if (blockers.length === 0) return false;
  simulation.marks.add('held');
  simulation.addStep(
    { sentence: 'The drain is blocked, because the node is down.', blockers },
    ordinals,
  );
  return true;
}
