import type { OwnerReference } from 'kubernetes-types/meta/v1';
import {
  AppInputs,
  auxiliaryValue,
  isCopyable,
  joinSelectors,
  LABEL_HELD,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  LabelRequirement,
  MANAGED_BY,
  matchesLabels,
  namesApp,
  NO_SIDECARS,
  NOT_PRUNED,
  ObjectMetadata,
  requirementsOf,
} from '../../../common';

type Labels = Record<string, string>;

/** A StatefulSet, and as much as is known about its namespace. */
export type KnownApp = Pick<AppInputs, 'statefulSet'> & Partial<AppInputs>;

/**
 * - `pod`: a temporary pod.
 * - `copy`: a staging PVC or a VolumeSnapshot.
 * - `kept`: the PVC that keeps a replaced volume.
 * - `added`: a PVC that becomes a replica's.
 */
type Purpose = 'pod' | 'copy' | 'kept' | 'added';

/** Policies often allow only certain values for these labels, so they change last. */
const ORGANIZATIONAL =
  /team|owner|cost|env|stage|project|tenant|department|unit|part-of|managed-by/i;

function copyable(entries: Labels = {}): Labels {
  return Object.fromEntries(
    Object.entries(entries).filter(it => isCopyable(...it)),
  );
}

function podSelectors(app: KnownApp): LabelRequirement[][] {
  const {
    statefulSet: set,
    service = [],
    services = [],
    disruptionBudgets = [],
  } = app;
  const joins = [
    ...[...(app.probes?.values() ?? [])].filter(it => it.kind === 'consul'),
    ...Object.values(app.incarnations ?? {}).map(it => it.agent),
  ].flatMap(it => it?.config?.retryJoinAddresses ?? []);
  return [
    // A Service that a repair holds selects pods again before the rescue pod is deleted.
    ...[service, services]
      .flat()
      .map(({ selector: { [LABEL_HELD]: _, ...matchLabels } }) =>
        requirementsOf({ matchLabels }),
      ),
    ...disruptionBudgets.map(requirementsOf),
    ...(set.peerSelectors ?? []),
    ...joinSelectors(joins.join(' '), set.templateLabels),
  ];
}

/** Changes values until no selector matches. The keys stay, because a policy may require the very labels that select the app. */
function isolate(app: KnownApp, wanted: Labels, isPod: boolean): Labels {
  const { statefulSet: set, freshness } = app;
  const areSelectorsUnknown =
    isPod &&
    (freshness?.some(
      ({ resource, state }) =>
        ['services', 'poddisruptionbudgets'].includes(resource) &&
        ['loading', 'forbidden', 'failed'].includes(state),
    ) ??
      true);
  const labels = { ...wanted };
  for (const [key, value] of Object.entries(wanted)) {
    // An operator finds its pods and PVCs by any part of the selector.
    const maySelect =
      (set.owner && key in set.matchLabels) ||
      (areSelectorsUnknown && key in set.templateLabels);
    if (namesApp(key) || (maySelect && !ORGANIZATIONAL.test(key)))
      labels[key] = auxiliaryValue(value);
  }
  const selectors = [requirementsOf(set), ...(isPod ? podSelectors(app) : [])];
  const cost = ({ key, operator }: LabelRequirement) =>
    2 * Number(operator === 'Exists') + Number(ORGANIZATIONAL.test(key));
  for (;;) {
    const [next] = selectors
      .filter(matchExpressions => matchesLabels({ matchExpressions }, labels))
      .flat()
      .filter(({ operator }) => operator === 'In' || operator === 'Exists')
      .sort((a, b) => cost(a) - cost(b) || a.key.localeCompare(b.key));
    if (!next) return labels;
    const changed = auxiliaryValue(wanted[next.key]);
    if (labels[next.key] === changed) delete labels[next.key];
    else labels[next.key] = changed;
  }
}

/**
 * The metadata of an object that an operation creates. It has the labels that
 * admit the app's own objects, yet nothing takes it for one of them.
 *
 * @param like - The metadata of the PVC that the object is made from.
 * @param own - What the operation itself must set.
 */
export function ownMetadata(
  app: KnownApp,
  purpose: Purpose,
  { like, own }: Partial<Record<'like' | 'own', Partial<ObjectMetadata>>>,
): ObjectMetadata & { ownerReferences?: OwnerReference[] } {
  const { statefulSet: set, defaultMetadata: defaults } = app;
  const isPod = purpose === 'pod';
  // Argo CD writes its tracking label on the StatefulSet, and not into its templates.
  const { [LABEL_INSTANCE]: _, ...untracked } = set.labels;
  const wanted = {
    ...defaults?.labels,
    ...copyable({
      ...(!isPod && untracked),
      ...set.templateLabels,
      ...like?.labels,
    }),
  };
  // Deleting a created app finds its PVCs by their labels and their recorded owner.
  const ownership =
    purpose === 'kept' && like?.labels?.[LABEL_MANAGED_BY] === MANAGED_BY
      ? like
      : undefined;
  const labels = {
    ...(purpose === 'added' ? wanted : isolate(app, wanted, isPod)),
    ...ownership?.labels,
    ...own?.labels,
  };
  // Argo CD can be configured to track by any label.
  const mayBeTracked = Object.entries(set.labels).some(
    ([key, value]) =>
      labels[key] === value && set.templateLabels[key] !== value,
  );
  const annotations = {
    ...defaults?.annotations,
    ...(ownership?.annotations ?? copyable(like?.annotations)),
    ...(isPod
      ? NO_SIDECARS
      : purpose !== 'added' && (ownership || mayBeTracked) && NOT_PRUNED),
    ...own?.annotations,
  };
  // Saved data has no owner, so it outlives the StatefulSet.
  if (!isPod) return { labels, annotations };
  // With `controller`, the StatefulSet would release the pod. `blockOwnerDeletion` can require another RBAC permission.
  const owner = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    name: set.name,
    uid: set.uid,
  };
  return { labels, annotations, ownerReferences: [owner] };
}
