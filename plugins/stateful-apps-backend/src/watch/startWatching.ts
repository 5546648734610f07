import {
  parseImageDefaults,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { PluginContext } from '../context/createContext';
import { DefaultFleetWatcher } from './DefaultFleetWatcher';

/** Starts to watch every cluster of the Kubernetes plugin. */
export function startWatching(
  context: PluginContext,
  providers: Parameters<typeof projectObject>[2],
): DefaultFleetWatcher {
  const images = context.boundary.attempt('images', () =>
    parseImageDefaults(context.config.getOptional('statefulApps.images')),
  );
  return DefaultFleetWatcher.create({
    ...context,
    project: (resource, raw) => projectObject(resource, raw, providers, images),
  });
}
