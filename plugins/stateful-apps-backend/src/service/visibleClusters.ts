import { ClusterStatusView } from '@stateful-apps/backstage-plugin-common';
import { ClusterDirectory } from '../state/sources';
import { ClusterFilter } from '../apps/StatefulAppsService';

/** What the caller may know of the clusters, and of why they cannot be listed. */
export function visibleClusters(
  clusters: ClusterDirectory,
  mayKnow: ClusterFilter = () => true,
): { statuses: ClusterStatusView[]; problems: string[] } {
  const statuses = clusters.statuses().filter(({ name }) => mayKnow(name));
  const problems = clusters.problems();
  if (problems.length === 0 || mayKnow()) return { statuses, problems };
  return {
    statuses,
    problems: [
      'Clusters cannot be listed at the moment; those who look after this Backstage can see why.',
    ],
  };
}
