import { AppInputs, ConsulConfigFacts, ConsulProbe } from '../../common';
import { AppObjects } from './AppObjects';

/** The app of a manifest, with three servers that report this configuration. */
export function askedInputs(
  manifest: string,
  config: ConsulConfigFacts,
): AppInputs {
  const inputs = AppObjects.load(manifest).inputs({ pages: [{}, {}, {}] });
  const probes = inputs.pods.map(({ uid }): [string, ConsulProbe] => [
    uid,
    { kind: 'consul', podUid: uid, at: inputs.now, config, errors: [] },
  ]);
  return { ...inputs, probes: new Map(probes) };
}
