import {
  AppInputs,
  completeApp,
  ConsulConfigFacts,
  DetectedApp,
  ObservedAgent,
  StatefulSetFacts,
  withoutTemplateSettings,
} from '../common';
import { IdentitySlot } from './context';
import { observeAgent } from './observed/observeAgent';
import { isProviderUnused } from './observed/optionalProvider';

/** The official image declares this directory as a `VOLUME`. */
const IMAGE_VOLUME = '/consul/data';

/** The first list that is not empty. */
function firstOf<T>(...lists: T[][]): T[] {
  return lists.find(list => list.length > 0) ?? [];
}

function isCurrent({ statefulSet }: AppInputs, { revision }: ObservedAgent) {
  const { updateRevision = revision } = statefulSet.status;
  return revision === undefined || revision === updateRevision;
}

/** Running servers outrank remembered ones, and the current revision outranks earlier ones. */
function configsOf(
  inputs: AppInputs,
  app: DetectedApp,
  agents: readonly ObservedAgent[],
): ConsulConfigFacts[] {
  const servers = agents.filter(it => it.role === 'server' && it.config);
  const running = servers.filter(({ podUid }) =>
    inputs.pods.some(({ uid }) => uid === podUid),
  );
  const current = (list: ObservedAgent[]) =>
    list.filter(agent => isCurrent(inputs, agent));
  return firstOf(current(running), current(servers), running, servers).map(
    agent =>
      isCurrent(inputs, agent)
        ? agent.config!
        : withoutTemplateSettings(app, agent.config!),
  );
}

/** A server that refuses a query for lack of a token has ACLs, whatever it reported before. */
function withEnforcedAcls(
  { probes }: AppInputs,
  configs: ConsulConfigFacts[],
): ConsulConfigFacts[] {
  const isEnforced = [...probes.values()].some(({ errors }) =>
    errors.some(({ kind }) => kind === 'acl'),
  );
  if (!isEnforced) return configs;
  return firstOf(configs, [{}]).map(config => ({ ...config, acl: true }));
}

/** containerd and Docker put an empty directory over an image's `VOLUME`; CRI-O by default does not. */
function withImageVolume(
  { statefulSet, pods }: AppInputs,
  app: DetectedApp,
): DetectedApp {
  const { data, consul } = app;
  const mounts = [statefulSet.templateMounts, ...pods.map(pod => pod.mounts)];
  const isMountedAbove = mounts.some(list =>
    list.some(
      ({ container, mountPath }) =>
        container === data?.container && /^\/consul\/?$/.test(mountPath),
    ),
  );
  if (!data || !isMountedAbove) return app;
  const isCrio = pods.some(pod =>
    pod.containers.some(it => it.containerId?.startsWith('cri-o://')),
  );
  const isCertain = consul?.isOfficialImage === true && !isCrio;
  const imageVolume = { path: IMAGE_VOLUME, isCertain };
  return { ...app, data: { ...data, imageVolume } };
}

function observedApp(
  inputs: AppInputs,
  slots: readonly IdentitySlot[],
): DetectedApp {
  const { candidate, ...detected } = inputs.statefulSet.app;
  const app = candidate ?? detected;
  if (isProviderUnused(inputs, slots)) {
    const { provider, endpoint, data, ...unqueried } = detected;
    return unqueried;
  }
  if (app.kind !== 'consul') return detected;
  const agents =
    slots.length > 0
      ? slots.flatMap(slot => observeAgent(inputs, slot) ?? [])
      : Object.values(inputs.incarnations ?? {}).flatMap(it => it.agent ?? []);
  const hasServer = agents.some(({ role }) => role === 'server');
  // A client of an earlier revision says nothing about a template that states a server.
  const hasClient = agents.some(
    agent =>
      agent.role === 'client' &&
      (app.consul?.mayBeClient || isCurrent(inputs, agent)),
  );
  const { annotationErrors } = detected;
  if (hasClient && !hasServer) {
    return {
      kind: 'other',
      settings: [{ name: 'consul agent', value: 'client', source: 'server' }],
      ...(annotationErrors && { annotationErrors }),
    };
  }
  if (candidate && !hasServer) return inputs.statefulSet.app;
  const configs = withEnforcedAcls(inputs, configsOf(inputs, app, agents));
  const complete = completeApp(app, configs);
  return {
    ...withImageVolume(inputs, complete),
    ...(annotationErrors && { annotationErrors }),
  };
}

/**
 * The StatefulSet with its app as the Consul agents report it, or last
 * reported it. The pod template fills in what they have not.
 */
export function completeSet(
  inputs: AppInputs,
  slots: readonly IdentitySlot[],
): StatefulSetFacts {
  return { ...inputs.statefulSet, app: observedApp(inputs, slots) };
}
