import { loadFixture } from '../../__fixtures__';
import { AppInputs, ConsulProbe } from '../../common';

/**
 * Three agents that may be clients or servers by their template. `change`
 * overrides each agent's probe result.
 */
export function possibleClients(
  change: (probe: ConsulProbe, ordinal: number) => Partial<ConsulProbe>,
): AppInputs {
  const inputs = loadFixture('consul-leave-cut-short');
  inputs.statefulSet.app.consul!.mayBeClient = true;
  const probes = inputs.pods.map(({ uid, ordinal }): [string, ConsulProbe] => {
    const probe = inputs.probes.get(uid) as ConsulProbe;
    return [uid, { ...probe, ...change(probe, ordinal!) }];
  });
  return { ...inputs, probes: new Map(probes) };
}
