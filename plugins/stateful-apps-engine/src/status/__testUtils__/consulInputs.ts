import { loadFixture } from '../../__fixtures__';
import { AppInputs, ConsulProbe } from '../../common';

/**
 * A healthy cluster of three servers with PVCs, and each server's probe result.
 */
export function consulInputs(): { inputs: AppInputs; probes: ConsulProbe[] } {
  const inputs = loadFixture('consul-persistent-healthy');
  const probes = inputs.pods.map(
    pod => inputs.probes.get(pod.uid) as ConsulProbe,
  );
  return { inputs, probes };
}
