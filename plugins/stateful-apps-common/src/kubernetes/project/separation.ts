import { asCount, asList, asName, asRecord } from '../../lib/json';
import { matchesLabels } from '../../lib/labels';
import { PlacementFacts, SchedulingFacts, SeparationFacts } from '../../model';
import { projectTerm } from '../nodeTerms';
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

/** Whether a term counts other pods for each revision or replica. */
function variesByPod({
  matchLabelKeys,
  mismatchLabelKeys,
}: Record<string, unknown>): boolean {
  return (
    asList(mismatchLabelKeys, 1).length > 0 ||
    asList(matchLabelKeys, 16).some(key =>
      /^controller-revision-hash$|\/pod-(name|index)$/.test(String(key)),
    )
  );
}

const records = (list: unknown): Array<Record<string, unknown>> =>
  asList(list, 64)
    .map(asRecord)
    .filter(it => it !== undefined);

function requiredAffinity(
  podSpec: Record<string, unknown> | undefined,
  kind: string,
): unknown {
  return asRecord(asRecord(podSpec?.affinity)?.[kind])
    ?.requiredDuringSchedulingIgnoredDuringExecution;
}

/** The anti-affinity and spread rules that separate a pod spec's own pods. */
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
    const isEnforced = rule.required || rule.spread;
    rules.push({
      ...rule,
      topologyKey,
      ...(isEnforced && { selector: projectTerm(term.labelSelector) }),
      ...(variesByPod(term) && { isUnmodeled: true }),
    });
  };
  for (const term of required) {
    add(term, { by: 'podAntiAffinity', required: true });
  }
  for (const term of preferred) {
    add(term, { by: 'podAntiAffinity', required: false });
  }
  for (const term of spread) {
    const {
      whenUnsatisfiable,
      maxSkew,
      minDomains,
      nodeAffinityPolicy,
      nodeTaintsPolicy,
    } = asRecord(term) ?? {};
    const isHard = whenUnsatisfiable !== 'ScheduleAnyway';
    add(term, {
      by: 'topologySpreadConstraints',
      // With a greater skew one node may get several while others have none.
      required: isHard && maxSkew === 1,
      ...(isHard && {
        spread: {
          maxSkew: asCount(maxSkew, 1),
          minDomains: asCount(minDomains, 1),
          honorsAffinity: nodeAffinityPolicy !== 'Ignore',
          honorsTaints: nodeTaintsPolicy === 'Honor',
        },
      }),
    });
  }
  return { rules, requiredTerms: required.length };
}

/** What a pod needs to be scheduled like those of a pod spec. */
export function projectScheduling(
  podSpec: Record<string, unknown> | undefined,
  pods: OwnPods,
): SchedulingFacts | undefined {
  const required = (kind: string) => requiredAffinity(podSpec, kind);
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

/** `undefined` if a pod spec allows every node. */
export function projectPlacement(
  podSpec: Record<string, unknown> | undefined,
  pods: OwnPods,
): PlacementFacts | undefined {
  const {
    nodeSelector,
    nodeName,
    schedulerName = 'default-scheduler',
  } = podSpec ?? {};
  const selector = projectTerm({
    matchLabels: {
      ...asRecord(nodeSelector),
      ...(nodeName ? { 'metadata.name': nodeName } : {}),
    },
  });
  const terms = records(
    asRecord(requiredAffinity(podSpec, 'nodeAffinity'))?.nodeSelectorTerms,
  ).map(projectTerm);
  const nodeTerms =
    terms.length > 0
      ? terms.map(it => (it.length > 0 ? [...selector, ...it] : []))
      : [selector];
  const containers = records(podSpec?.containers);
  const countsOthers = (term: Record<string, unknown>) =>
    Boolean(term.labelSelector) &&
    (!selectsOwn(term, pods) ||
      variesByPod(term) ||
      Boolean(term.namespaceSelector));
  const unmodeled = Object.entries({
    'pod affinity':
      records(requiredAffinity(podSpec, 'podAffinity')).length > 0,
    'anti-affinity to other pods': records(
      requiredAffinity(podSpec, 'podAntiAffinity'),
    ).some(countsOthers),
    'spread among other pods': records(podSpec?.topologySpreadConstraints).some(
      it => it.whenUnsatisfiable !== 'ScheduleAnyway' && countsOthers(it),
    ),
    'host ports': containers
      .flatMap(it => records(it.ports))
      .some(it => it.hostPort || podSpec?.hostNetwork),
    devices:
      records(podSpec?.resourceClaims).length > 0 ||
      containers.some(it =>
        Object.keys(asRecord(asRecord(it.resources)?.limits) ?? {}).some(key =>
          key.includes('/'),
        ),
      ),
    'scheduling gates': records(podSpec?.schedulingGates).length > 0,
    RuntimeClass: Boolean(podSpec?.runtimeClassName),
    'own scheduler':
      Boolean(schedulerName) && schedulerName !== 'default-scheduler',
  }).flatMap(([name, isUsed]) => (isUsed ? name : []));
  const hasTerms = terms.length + selector.length > 0;
  if (!hasTerms && unmodeled.length === 0) return undefined;
  return {
    ...(hasTerms && { nodeTerms }),
    ...(unmodeled.length > 0 && { unmodeled }),
  };
}
