import { asList, asName, asRecord } from '../../lib/json';
import { matchesLabels } from '../../lib/labels';
import { SchedulingFacts, SeparationFacts } from '../../model';
import { parseQuantity } from '../parseQuantity';
import { projectLabels, projectNames, projectSelector } from './metadata';

const MAX_SCHEDULING_LENGTH = 32_768;

/** The namespace and labels of a StatefulSet's pods. */
interface OwnPods {
  namespace: string | undefined;
  labels: Readonly<Record<string, string>>;
}

function selectsOwn(term: Record<string, unknown>, pods: OwnPods): boolean {
  const selector = projectSelector(term.labelSelector);
  if (!selector || !matchesLabels(selector, pods.labels)) return false;
  const namespaces = projectNames(term.namespaces, {
    entries: 64,
    length: 63,
  });
  return (
    namespaces.length === 0 ||
    (pods.namespace !== undefined && namespaces.includes(pods.namespace))
  );
}

/**
 * The anti-affinity and spread rules that separate a pod spec's own pods.
 *
 * @internal
 */
export function projectSeparation(
  podSpec: Record<string, unknown> | undefined,
  pods: OwnPods,
): SeparationFacts {
  const affinity = asRecord(asRecord(podSpec?.affinity)?.podAntiAffinity);
  const required = asList(
    affinity?.requiredDuringSchedulingIgnoredDuringExecution,
    64,
  );
  const preferred = asList(
    affinity?.preferredDuringSchedulingIgnoredDuringExecution,
    64,
  ).map(item => asRecord(item)?.podAffinityTerm);
  const spread = asList(podSpec?.topologySpreadConstraints, 64);

  const rules: SeparationFacts['rules'] = [];
  const add = (
    item: unknown,
    rule: Omit<SeparationFacts['rules'][number], 'topologyKey'>,
  ) => {
    const term = asRecord(item);
    const topologyKey = asName(term?.topologyKey, 317);
    if (!term || !topologyKey || !selectsOwn(term, pods)) return;
    rules.push({ ...rule, topologyKey });
  };
  for (const term of required) {
    add(term, { by: 'podAntiAffinity', required: true });
  }
  for (const term of preferred) {
    add(term, { by: 'podAntiAffinity', required: false });
  }
  for (const term of spread) {
    // With a greater skew one node may get several while others have none.
    const strict =
      asRecord(term)?.whenUnsatisfiable !== 'ScheduleAnyway' &&
      asRecord(term)?.maxSkew === 1;
    add(term, { by: 'topologySpreadConstraints', required: strict });
  }
  return { rules, requiredTerms: required.length };
}

/** What a pod needs to be scheduled like those of a pod spec. @internal */
export function projectScheduling(
  podSpec: Record<string, unknown> | undefined,
  pods: OwnPods,
): SchedulingFacts | undefined {
  const records = (list: unknown) =>
    asList(list, 64)
      .map(asRecord)
      .filter(it => it !== undefined);
  const required = (kind: string) =>
    asRecord(asRecord(podSpec?.affinity)?.[kind])
      ?.requiredDuringSchedulingIgnoredDuringExecution;
  const requested = (resource: string) =>
    records(podSpec?.containers).reduce((sum, { resources }) => {
      const { requests, limits } = asRecord(resources) ?? {};
      return (
        sum +
        (parseQuantity(
          asRecord(requests)?.[resource] ?? asRecord(limits)?.[resource],
        ) ?? 0)
      );
    }, 0);
  const scheduler = asName(podSpec?.schedulerName, 253);
  const entries = Object.entries({
    nodeSelector: projectLabels(podSpec?.nodeSelector),
    tolerations: records(podSpec?.tolerations),
    nodeTerms: records(asRecord(required('nodeAffinity'))?.nodeSelectorTerms),
    antiAffinityTerms: records(required('podAntiAffinity')),
    affinityTerms: records(required('podAffinity')).filter(
      it => !selectsOwn(it, pods),
    ),
    schedulerName: scheduler === 'default-scheduler' ? undefined : scheduler,
    cpu: requested('cpu'),
    memory: requested('memory'),
  } satisfies SchedulingFacts).filter(([, value]) =>
    typeof value === 'object' ? Object.keys(value).length > 0 : value,
  );
  return entries.length > 0 &&
    JSON.stringify(entries).length <= MAX_SCHEDULING_LENGTH
    ? Object.fromEntries(entries)
    : undefined;
}
