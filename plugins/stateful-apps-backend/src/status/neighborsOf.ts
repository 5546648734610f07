import {
  AppInputs,
  matchesLabels,
  PodFacts,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  findSiblings,
  GROUP_LABELS,
  maySelect,
  selects,
} from '@stateful-apps/engine/status';
import { ClusterStore } from '../watch/types';

/** A selector that covers more StatefulSets says nothing about how they relate. */
const MAX_SELECTED = 200;

/** The Services, PDBs and sibling StatefulSets of an app, found without a scan of its namespace. */
export function neighborsOf(
  set: StatefulSetFacts,
  pods: PodFacts[],
  store: ClusterStore,
): Pick<AppInputs, 'service'> &
  Required<Pick<AppInputs, 'services' | 'disruptionBudgets' | 'siblings'>> {
  const { namespace = '', serviceName, templateLabels, workload } = set;
  const labels = [templateLabels, ...pods.map(it => it.labels)];
  const service = store.find('services', serviceName, namespace);
  const services = [
    ...new Set(labels.flatMap(it => store.servicesIn(namespace, it))),
  ].filter(it => it !== service && maySelect(it.selector, set));
  const disruptionBudgets = [
    ...new Set(
      [
        ...labels.map(it => store.budgetsIn(namespace, it)),
        // A recommended PDB must not take this one's name.
        store.find('poddisruptionbudgets', set.name, namespace) ?? [],
      ].flat(),
    ),
  ];
  const selectors = [
    ...[service ?? [], services]
      .flat()
      .filter(it => !it.headless && labels.some(own => selects(it, own)))
      .map(it => it.selector),
    ...disruptionBudgets
      .filter(it => labels.some(own => matchesLabels(it, own)))
      .map(it => it.matchLabels),
    ...GROUP_LABELS.filter(key => templateLabels[key]).map(key => ({
      [key]: templateLabels[key],
    })),
  ];
  const candidates = [
    [set],
    store.setsGovernedBy(namespace, serviceName),
    (workload?.peerSets ?? []).flatMap(
      it => store.find('statefulsets', it.name, namespace) ?? [],
    ),
    ...selectors.map(it => store.setsIn(namespace, it)),
  ].filter(it => it.length <= MAX_SELECTED);
  const found = { service, services, disruptionBudgets };
  const siblings = findSiblings(
    { statefulSet: set, pods, ...found },
    [...new Set(candidates.flat())],
    it => store.podsOf(it.uid),
  );
  return { ...found, siblings };
}
