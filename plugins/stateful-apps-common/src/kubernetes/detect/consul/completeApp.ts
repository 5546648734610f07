import { cleanText } from '../../../lib/text';
import {
  ConsulConfigFacts,
  ConsulTraits,
  DetectedApp,
  DetectedSetting,
} from '../../../model';
import { formatEnabled } from './settings';

type Configs = readonly ConsulConfigFacts[];

const VALUE_LENGTH = 128;

function served(port: number | undefined): string | undefined {
  return port !== undefined && port > 0 ? String(port) : undefined;
}

/**
 * The settings that servers report, named and formatted like those from the
 * arguments.
 */
const REPORTED: ReadonlyArray<
  [name: string, tell: (config: ConsulConfigFacts) => string | undefined]
> = [
  ['data-dir', ({ dataDir }) => dataDir],
  ['http-port', ({ httpPort }) => served(httpPort)],
  ['https-port', ({ httpsPort }) => served(httpsPort)],
  ['ca-file', ({ caFile }) => caFile],
  ['bootstrap-expect', ({ bootstrapExpect }) => bootstrapExpect?.toString()],
  ['retry-join', ({ retryJoin }) => retryJoin],
  ['encrypt', ({ encrypt }) => (encrypt ? 'set' : undefined)],
  ['acl', ({ acl }) => formatEnabled(acl)],
  ['client', ({ client }) => client],
  ['dev', ({ devMode }) => formatEnabled(devMode)],
];

/**
 * Defaults that are shown only if the template sets, or may set, another value.
 */
const DEFAULTS = new Set(['acl off', 'dev off']);

/** One setting as the servers report it, with all values if they differ. */
function reportedSetting(
  name: string,
  values: ReadonlyArray<string | undefined>,
): DetectedSetting[] {
  const different = [...new Set(values)];
  if (different.every(value => value === undefined)) return [];
  const all = different.map(value => value ?? 'not set').join(', ');
  const value = different.length > 1 ? `differs between servers: ${all}` : all;
  return [{ name, value: cleanText(value, VALUE_LENGTH), source: 'server' }];
}

/** The value that all servers report; `undefined` if they differ. */
function agreed<K extends keyof ConsulConfigFacts>(
  [first, ...others]: Configs,
  name: K,
): ConsulConfigFacts[K] {
  return others.every(other => other[name] === first[name])
    ? first[name]
    : undefined;
}

/** The value that the servers report. `otherwise` applies only if none of them reports one. */
function observed<K extends keyof ConsulConfigFacts>(
  configs: Configs,
  name: K,
  otherwise: ConsulConfigFacts[K],
): ConsulConfigFacts[K] {
  return configs.some(config => config[name] !== undefined)
    ? agreed(configs, name)
    : otherwise;
}

function completeSettings(
  app: DetectedApp,
  configs: Configs,
): DetectedSetting[] {
  const isInformative = ({ name, value }: DetectedSetting) => {
    const read = app.settings.find(each => each.name === name);
    if (read) return read.value !== value;
    const mayBeSet = name !== 'dev' && app.consul?.unread.length !== 0;
    return mayBeSet || !DEFAULTS.has(`${name} ${value}`);
  };
  const reported = REPORTED.flatMap(([name, tell]) =>
    reportedSetting(name, configs.map(tell)),
  ).filter(isInformative);
  return [
    ...app.settings.filter(
      ({ name }) => !reported.some(it => it.name === name),
    ),
    ...reported,
  ];
}

function completeTraits(
  { acl: readAcl, minQuorum: readQuorum, ...traits }: ConsulTraits,
  configs: Configs,
): ConsulTraits {
  const acl = observed(configs, 'acl', readAcl);
  const minQuorum = observed(configs, 'minQuorum', readQuorum);
  const leaves = observed(
    configs,
    'leavesOnTerminate',
    traits.leavesOnTerminate || undefined,
  );
  const isComplete =
    acl !== undefined && minQuorum !== undefined && leaves !== undefined;
  const isDefaultQuorum =
    minQuorum === 0 && readQuorum === undefined && traits.unread.length === 0;
  return {
    ...traits,
    ...(acl !== undefined && { acl }),
    ...(minQuorum !== undefined && !isDefaultQuorum && { minQuorum }),
    leavesOnTerminate: leaves === true,
    // The servers have reported every setting that unread sources could change.
    unread: isComplete ? [] : traits.unread,
  };
}

/**
 * A server's configuration without the values that the template states. For a
 * server of an earlier revision, those values are about to change.
 */
export function withoutTemplateSettings(
  { settings, consul }: DetectedApp,
  config: ConsulConfigFacts,
): ConsulConfigFacts {
  const isStated = (name: string) =>
    settings.some(
      it => it.name === name && ['args', 'config', 'env'].includes(it.source),
    );
  return {
    ...config,
    ...(isStated('data-dir') && { dataDir: undefined }),
    ...(isStated('http-port') && { httpPort: undefined }),
    ...(isStated('https-port') && { httpsPort: undefined }),
    ...(isStated('bootstrap-expect') && { bootstrapExpect: undefined }),
    ...(isStated('retry-join') && { retryJoin: undefined }),
    ...(isStated('client') && { client: undefined }),
    ...(isStated('acl') && { acl: undefined }),
    ...(consul?.minQuorum !== undefined && { minQuorum: undefined }),
    ...(consul?.leavesOnTerminate && { leavesOnTerminate: undefined }),
  };
}

/**
 * The app as its servers report it. Their answers outrank the pod template,
 * which cannot show ConfigMaps, Secrets, scripts or the image's own files.
 *
 * @param configs - of the servers that report theirs.
 */
export function completeApp(app: DetectedApp, configs: Configs): DetectedApp {
  const { consul, endpoint } = app;
  if (!consul || !endpoint || configs.length === 0) return app;
  const bootstrapExpect =
    agreed(configs, 'bootstrapExpect') ?? app.bootstrapExpect;
  const inMemory = observed(configs, 'devMode', app.data?.inMemory);
  const path =
    agreed(configs, 'dataDir') ??
    app.data?.path ??
    (inMemory ? '/consul/data' : undefined);
  return {
    ...app,
    settings: completeSettings(app, configs),
    ...(path && {
      data: {
        container: endpoint.container,
        path,
        ...(inMemory && { inMemory }),
      },
    }),
    ...(bootstrapExpect !== undefined && { bootstrapExpect }),
    consul: completeTraits(consul, configs),
  };
}
