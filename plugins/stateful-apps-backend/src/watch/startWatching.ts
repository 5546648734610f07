import {
  parseImageDefaults,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { PluginContext } from '../context/createContext';
import {
  DefaultFleetWatcher,
  FleetWatcherOptions,
} from './DefaultFleetWatcher';

/** Starts to watch every cluster of the Kubernetes plugin. */
export function startWatching(
  context: PluginContext,
  providers: Parameters<typeof projectObject>[2],
  watchTools: FleetWatcherOptions['watchTools'],
): DefaultFleetWatcher {
  const images = context.boundary.attempt('images', () =>
    parseImageDefaults(context.config.getOptional('statefulApps.images')),
  );
  return DefaultFleetWatcher.create({
    ...context,
    watchTools,
    project: (resource, raw) => projectObject(resource, raw, providers, images),
  });
}
