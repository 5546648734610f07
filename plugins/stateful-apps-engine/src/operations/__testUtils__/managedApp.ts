import { budget, chartApp } from '../../__testUtils__/chartApp';

/** The metadata by which each source marks a StatefulSet. */
export const SOURCES = {
  none: {},
  helm: { annotations: { 'meta.helm.sh/release-name': 'db' } },
  flux: { labels: { 'kustomize.toolkit.fluxcd.io/name': 'apps' } },
  argo: { annotations: { 'argocd.argoproj.io/instance': 'apps' } },
  operator: {
    ownerReferences: [
      { kind: 'Database', name: 'db', uid: 'owner', controller: true },
    ],
  },
};

/** Three replicas under a source. */
export const managedApp = (source, shape = {}) =>
  chartApp({ replicas: 3, ...shape, metadata: SOURCES[source] });

/** One PDB for each number of allowed disruptions. */
export const budgets = (...allowed) =>
  allowed.map((count, index) => ({
    ...budget({ maxUnavailable: 1 }, count),
    metadata: { name: `pdb-${index}` },
  }));

export function confirmPause({ statefulSet: set, now }): void {
  set.annotations = {
    ...set.annotations,
    'stateful-apps.io/source-paused': `Database/db@${now} by ada`,
  };
}
