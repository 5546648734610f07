import { TYPICAL_DURATIONS } from '../typicalDurations';
import { Simulation } from '../simulation/Simulation';

/**
 * No server with data is left, and none returns: empty ones that are as many as
 * they wait for start anew, as if nothing had ever been.
 *
 * @internal
 */
export function simulateBootstrap(course: Simulation): void {
  const { replicas, app } = course.set;
  const expected = app.bootstrapExpect ?? replicas;
  const ordinals = [...course.pods.keys()].sort((a, b) => a - b);
  const lost = ['All that Consul held: keys, services, sessions, tokens.'];
  course.marks.add('emptied');
  if (ordinals.length < expected) {
    const sentence = `No server has data. They wait until there are ${expected}, and then form an empty cluster.`;
    course.addStep({ sentence, lost }, ordinals);
    return;
  }
  course.raft = {
    at: 0,
    minQuorum: 0,
    ...course.raft,
    led: true,
    servers: ordinals.map(ordinal => ({ ordinal, voter: true, alive: true })),
  };
  const sentence =
    'No server has data. They form a new, empty cluster, which looks healthy.';
  course.addStep(
    { sentence, seconds: [...TYPICAL_DURATIONS.bootstrap], lost },
    ordinals,
  );
}
