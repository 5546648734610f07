import {
  AppInputs,
  LABEL_HELD,
  RepairRun,
  RepairStep,
  ServiceFacts,
  StatefulSetFacts,
  stepOf,
} from '../../../../common';
import { RepairFacts } from '../../../facts/RepairFacts';
import { patchCommand, selectorPatch } from '../../../steps/writes/requests';

/**
 * The Services in `retry-join`, through which the servers find each other.
 *
 * @returns `undefined` if their discovery method is unknown.
 */
function joinServices({
  name,
  namespace,
  app,
}: StatefulSetFacts): ReadonlySet<string> | undefined {
  const join = app.settings.find(it => it.name === 'retry-join')?.value;
  if (!join) return undefined;
  if (join.startsWith('provider=')) return new Set();
  // The setting shows only the first of several values.
  const [first, ...others] = join.split(' ');
  const [host, ...domain] = first.replace(/:\d+$/, '').split('.');
  const isOfPod =
    host.startsWith(`${name}-`) && /^\d+$/.test(host.slice(name.length + 1));
  // The other pods' DNS names use the same Service.
  if (isOfPod && domain.length > 0) return new Set([domain[0]]);
  const isHere =
    domain.length === 0 || domain[0] === namespace || domain[0].startsWith('$');
  return others.length === 0 && isHere && /^[a-z][-a-z0-9]*$/.test(host)
    ? new Set([host])
    : undefined;
}

function servicesOf({ context: { set, inputs } }: RepairFacts): ServiceFacts[] {
  const all = [
    ...(inputs.service ? [inputs.service] : []),
    ...(inputs.services ?? []),
  ];
  return all.filter(service => selectsPodsOf(set, service));
}

/** Whether a Service selects the pods, or will once it is unblocked. */
export function selectsPodsOf(
  set: StatefulSetFacts,
  { selector }: ServiceFacts,
): boolean {
  const labels = Object.entries(selector).filter(([key]) => key !== LABEL_HELD);
  return (
    labels.length > 0 &&
    labels.every(([key, value]) => set.templateLabels[key] === value)
  );
}

/**
 * The Services that only clients use: neither headless nor named in
 * `retry-join`. Empty if the servers' discovery method is unknown.
 */
export function blockableServices(facts: RepairFacts): ServiceFacts[] {
  const joins = joinServices(facts.context.set);
  if (!joins) return [];
  return servicesOf(facts).filter(
    ({ name, headless }) => !headless && !joins.has(name),
  );
}

/** The other Services that select the servers, which cannot be blocked. */
export function openServices(facts: RepairFacts): ServiceFacts[] {
  const held = blockableServices(facts);
  return servicesOf(facts).filter(service => !held.includes(service));
}

/**
 * Blocks or unblocks client traffic, because writes to the still empty cluster
 * would be lost.
 */
export function clientTrafficSteps(
  facts: RepairFacts,
  type: 'hold-clients' | 'release-clients',
): RepairStep[] {
  return selectorSteps(
    facts.context.set,
    blockableServices(facts).map(({ name }) => name),
    type,
  );
}

/** The app's Services that block clients now. */
export function blockedServices({
  service,
  services = [],
  statefulSet,
}: AppInputs): string[] {
  return [service ?? [], services]
    .flat()
    .filter(it => LABEL_HELD in it.selector && selectsPodsOf(statefulSet, it))
    .map(it => it.name)
    .sort();
}

/** The Services that something else has unblocked before the data is back. */
export function reopenedServices(run: RepairRun, inputs: AppInputs): string[] {
  if (
    stepOf(run, 'hold-clients')?.outcome !== 'done' ||
    stepOf(run, 'restore-snapshot')?.outcome ||
    stepOf(run, 'release-clients')?.startedAt
  )
    return [];
  const held = run.plan.steps.flatMap(({ action }) =>
    action?.type === 'hold-clients' ? action.services : [],
  );
  return [inputs.service ?? [], inputs.services ?? []]
    .flat()
    .filter(it => held.includes(it.name) && !(LABEL_HELD in it.selector))
    .map(it => it.name);
}

export function selectorSteps(
  set: StatefulSetFacts,
  services: string[],
  type: 'hold-clients' | 'release-clients',
): RepairStep[] {
  if (services.length === 0) return [];
  const holds = type === 'hold-clients';
  const names = services.join(' and ');
  return [
    {
      sentence: holds
        ? `Block client traffic: Service ${names} selects no pods until the data is restored.`
        : `Unblock client traffic to Service ${names}.`,
      commands: services.map(name =>
        patchCommand(selectorPatch(name, holds), set.namespace),
      ),
      expects: holds
        ? 'The Service has no endpoints. Also stop clients that connect directly to a pod: their writes before the restore are lost.'
        : 'The Service has endpoints again.',
      action: { type, services },
    },
  ];
}
