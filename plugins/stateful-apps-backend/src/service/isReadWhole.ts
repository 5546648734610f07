import { CreateSettings } from '../create/settings/CreateSettings';
import { ClusterDirectory } from '../state/sources';

/**
 * Whether every StatefulSet that may describe a component is known, and has
 * become an app. Only those of clusters in which apps are created do. One of
 * these that is not listed may be back in a moment; how others are read changes
 * nothing.
 */
export function isFleetComplete(
  clusters: ClusterDirectory,
  settings: CreateSettings,
): boolean {
  return [...settings.clusters.keys()].every(name => {
    const status = clusters.status(name);
    return (
      status !== undefined &&
      status.state !== 'failed' &&
      status.notLive.every(({ resource }) => resource !== 'statefulsets') &&
      !clusters.isLoading(name)
    );
  });
}
