import { cleanText } from '../../../lib/text';
import { DetectedApp } from '../../../model';
import { AppDetector, baseName, TemplateContainer } from '../templateContainer';
import { ConsulConfig, readConsulConfig } from './config';
import { consulEndpoint } from './endpoint';
import {
  ConsulFlags,
  isConsulImage,
  isOfficialImage,
  readConsulFlags,
} from './flags';
import { hclFlag, readHcl } from './hcl';
import { wrongPortProbes } from './probes';
import { consulSettings } from './settings';
import { consulTraits } from './traits';

/** The official image's entrypoint always reads this directory. */
const CONFIG_DIRECTORY = '/consul/config';
const VALUE_LENGTH = 256;
const MAX_PLACES = 16;

/** Where the agent may get settings that the pod template does not show. */
function unreadableConfigSources(
  container: TemplateContainer,
  found: ConsulFlags | undefined,
  config: ConsulConfig,
  bitnami: boolean,
): string[] {
  const hasEntryPoint = found?.entryPoint === 'agent';
  const places = [
    ...(container.isTruncated ? ['arguments or env past the size limit'] : []),
    ...(found?.flags.get('config-dir') ?? []),
    ...(found?.flags.get('config-file') ?? []),
    ...container.mountPaths.filter(
      path =>
        `${path}/`.startsWith(`${CONFIG_DIRECTORY}/`) ||
        (hasEntryPoint && `${CONFIG_DIRECTORY}/`.startsWith(`${path}/`)),
    ),
    ...(config.unreadable ? ['CONSUL_LOCAL_CONFIG'] : []),
    ...(bitnami ? ['/opt/bitnami/consul/conf'] : []),
    ...(!found && !bitnami ? ['the start command'] : []),
    // The entry point writes CONSUL_LOCAL_CONFIG to a file, wherever it comes from.
    ...(found?.entryPoint && container.envIsOpen ? ['envFrom'] : []),
    ...(hasEntryPoint && !isOfficialImage(container) ? ['the image'] : []),
    // A variable among the arguments may expand to any flag.
    ...container.words.filter(word => /^\$[{(]?\w+[})]?$/.test(word)),
  ];
  return [...new Set(places)]
    .slice(0, MAX_PLACES)
    .map(place => cleanText(place, VALUE_LENGTH));
}

/** Flags that only a server is given. */
const SERVER_FLAGS = ['bootstrap-expect', 'bootstrap', 'dev'];
const RAFT_PORT = 8300;
const GOSSIP_PORT = 8301;
const HTTP_PORT = 8500;
const DNS_PORT = 8600;

/** Images with `consul` in their name that run no agent. */
const COMPANIONS = /exporter|template|dataplane|k8s|envoy|esm|terraform/;

/** The role that the template states. `open` if it depends on what the template does not show. */
type Role = 'server' | 'client' | 'open';

/** Bitnami's image takes all its settings from env. */
function isBitnami(container: TemplateContainer): boolean {
  return (
    isConsulImage(container) &&
    /(?:^|\/)bitnami[^/]*\/consul(?:[:@]|$)/.test(container.image) &&
    container.words.length === 0
  );
}

/** `CONSUL_SERVER_MODE` is the older name of `CONSUL_AGENT_MODE`. */
function bitnamiRole({ env, envIsOpen }: TemplateContainer): Role {
  for (const name of ['CONSUL_AGENT_MODE', 'CONSUL_SERVER_MODE']) {
    const mode = env.get(name);
    if (mode) return mode === 'server' ? 'server' : 'client';
    if (env.has(name) && mode === undefined) return 'open';
  }
  return envIsOpen ? 'open' : 'server';
}

function declares({ ports }: TemplateContainer, wanted: number): boolean {
  return ports.some(({ port }) => port === wanted);
}

/** Whether Consul's image runs a command that may start an agent, unlike `sleep` or `consul kv`. */
function runsScript(container: TemplateContainer): boolean {
  const [program] = container.words;
  return (
    program === undefined ||
    container.words.some(word => word.endsWith('.sh')) ||
    (program.includes('/') &&
      !['consul', 'sleep', 'tail', 'sh', 'bash'].includes(baseName(program))) ||
    declares(container, RAFT_PORT)
  );
}

/** `undefined` if nothing shows that the container starts an agent. */
function roleOf(container: TemplateContainer): Role | undefined {
  if (isBitnami(container)) return bitnamiRole(container);
  const found = readConsulFlags(container);
  if (!found) {
    const mayStart = isConsulImage(container) && runsScript(container);
    return mayStart ? 'open' : undefined;
  }
  const { flags } = found;
  const config = readConsulConfig(container);
  const server = flags.get('server')?.at(-1);
  const isServer =
    server === undefined
      ? (hclFlag(readHcl(flags.get('hcl') ?? []), 'server') ?? config.server)
      : server !== 'false';
  if (isServer !== undefined) return isServer ? 'server' : 'client';
  if (SERVER_FLAGS.some(name => flags.has(name))) return 'server';
  const unread = unreadableConfigSources(container, found, config, false);
  return unread.length > 0 ? 'open' : 'client';
}

/** An agent beside another app is usually a client, so it has to show that it is a server. */
function isMainContainer(
  container: TemplateContainer,
  containers: readonly TemplateContainer[],
): boolean {
  const isAlone = containers.every(
    other => other === container || other.imageName.includes('consul'),
  );
  if (isAlone) return true;
  const keepsData = container.mountPaths.some(path =>
    /consul(?:\/data)?\/?$/.test(path),
  );
  return declares(container, RAFT_PORT) && (container.index === 0 || keepsData);
}

/** Reads a container as a Consul server, whatever it looks like. */
export function readConsulApp(
  container: TemplateContainer,
  containers: readonly TemplateContainer[],
): DetectedApp {
  const bitnami = isBitnami(container);
  const found = readConsulFlags(container);
  const config = readConsulConfig(container);
  const flags = found?.flags ?? new Map<string, readonly string[]>();
  const endpoint = consulEndpoint(container, flags, config);
  const unread = unreadableConfigSources(container, found, config, bitnami);
  const { settings, dataDir, bootstrapExpect, serverName } = consulSettings({
    container,
    flags,
    entryPoint: found?.entryPoint,
    config,
    endpoint,
    unread,
    image: bitnami ? 'bitnami' : (found?.entryPoint && 'official') || undefined,
  });
  const isDev = (flags.get('dev')?.at(-1) ?? 'false') !== 'false';
  if (isDev) {
    const source = container.words.length > 0 ? 'args' : 'image';
    settings.push({ name: 'dev', value: 'enabled', source });
  }
  const path = dataDir ?? (isDev ? '/consul/data' : undefined);
  return {
    kind: 'consul',
    settings,
    endpoint: {
      container: container.name,
      scheme: endpoint.scheme,
      port: endpoint.port,
      ...(endpoint.tls && { tlsPort: endpoint.tls.port }),
      ...(serverName && { serverName }),
    },
    ...(path && {
      data: {
        container: container.name,
        path,
        ...(isDev && { inMemory: true as const }),
      },
    }),
    ...(bootstrapExpect !== undefined && { bootstrapExpect }),
    consul: {
      ...consulTraits({ container, containers, flags, config, unread }),
      ...wrongPortProbes(container, [endpoint.port, endpoint.tls?.port]),
      ...(roleOf(container) !== 'server' && { mayBeClient: true as const }),
      ...(isOfficialImage(container) && { isOfficialImage: true as const }),
    },
  };
}

/** The container that is most likely a Consul agent, by its command, image or ports. */
export function findConsulContainer(
  containers: readonly TemplateContainer[],
): TemplateContainer | undefined {
  return (
    containers.find(it => roleOf(it) === 'server') ??
    containers.find(it => roleOf(it) !== undefined) ??
    containers.find(
      it =>
        (it.imageName.includes('consul') && !COMPANIONS.test(it.imageName)) ||
        declares(it, RAFT_PORT) ||
        declares(it, GOSSIP_PORT) ||
        (declares(it, HTTP_PORT) && declares(it, DNS_PORT)),
    )
  );
}

/**
 * Detects Consul servers: an agent that the template makes a server, or the
 * pod's main container if the role is not stated. The running agent's report
 * overrides this.
 */
export const consulDetector: AppDetector = {
  kind: 'consul',
  detect(containers) {
    const container = findConsulContainer(containers);
    if (!container) return undefined;
    const role = roleOf(container);
    const isServer =
      role === 'server' ||
      (role === 'open' && isMainContainer(container, containers));
    return isServer ? readConsulApp(container, containers) : undefined;
  },
};
