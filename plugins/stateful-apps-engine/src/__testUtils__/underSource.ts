import { AppInputs, LABEL_INSTANCE, StatefulSetFacts } from '../common';

/** What each source leaves on a StatefulSet, beside the instance label. */
const SOURCES = {
  label: {},
  argoByLabel: { fieldManagers: { argoCd: 'synced' } },
  argoByOwnLabel: { labels: { 'argocd.argoproj.io/instance': 'shop' } },
  argoByAnnotation: {
    annotations: {
      'argocd.argoproj.io/tracking-id': 'shop:apps/StatefulSet:a/b',
    },
  },
  flux: { labels: { 'kustomize.toolkit.fluxcd.io/name': 'shop' } },
  helm: { annotations: { 'meta.helm.sh/release-name': 'shop' } },
  operator: { owner: { kind: 'Prometheus', name: 'shop', uid: 'owner' } },
} as const;

/** Gives an app the markers of a source, and all its objects the instance label, as a chart does. */
export function underSource(
  source: keyof typeof SOURCES,
  inputs: AppInputs,
): AppInputs {
  const { statefulSet: set, claims } = inputs;
  const marks: Partial<StatefulSetFacts> = SOURCES[source];
  const instance = { [LABEL_INSTANCE]: set.name };
  return {
    ...inputs,
    claims: claims.map(it => ({
      ...it,
      labels: { ...it.labels, ...instance },
    })),
    statefulSet: {
      ...set,
      ...structuredClone(marks),
      labels: { ...set.labels, ...instance, ...marks.labels },
      annotations: { ...set.annotations, ...marks.annotations },
      templateLabels: { ...set.templateLabels, ...instance },
    },
  };
}
