import { completeApp } from '../../kubernetes/detect/completeApp';
import { AppInputs, StatefulSetFacts } from '../../model';
import { IdentitySlot } from './IdentitySlot';
import { AskedAgent, runsClients } from './runsClients';

/**
 * The set with all that is known of its app: by the pod template, and by the
 * servers that run. How old their answer is does not matter, for they keep what
 * they were started with.
 *
 * @internal
 */
export function completeSet(
  { statefulSet, probes }: AppInputs,
  slots: readonly IdentitySlot[],
): StatefulSetFacts {
  const { app } = statefulSet;
  const agents: AskedAgent[] = [];
  for (const { pod } of slots) {
    const probe = pod && probes.get(pod.uid);
    if (pod && probe?.kind === 'consul') agents.push({ pod, probe });
  }
  if (app.consul?.mayBeClient && runsClients(agents)) {
    return { ...statefulSet, app: { kind: 'other', settings: [] } };
  }
  const configs = agents
    .map(({ probe }) => probe.config)
    .filter(config => config !== undefined);
  return { ...statefulSet, app: completeApp(app, configs) };
}
