import { parseAccessRules, parseNamespaceOwners } from './accessRules';
import { CONFIG_KEYS, ConfigKeys } from './configKeys';
import {
  isCredentialContent,
  isCredentialKey,
  parseToken,
} from './credentialText';
import { parseDefaultMetadata } from './defaultMetadata';
import { namespaceEntryType, parseNamespaceList } from './namespaces';
import { didYouMean, nearest, quoteValue } from './text';

const ROOT = 'statefulApps';
/** Keys without an effect that files of `connect` may still have. */
const RETIRED = [`${ROOT}.allowMissingTokens`];
const UNSET_HINT =
  'If it comes from an environment variable, set the variable.';

/** A mistake in `statefulApps`. */
export interface ConfigProblem {
  /**
   * The setting that was meant, without list indexes, such as
   * `statefulApps.clusters.probe`. Its parent if no valid key is close.
   */
  setting: string;
  /** The cluster that was meant. Absent if any cluster may be affected. */
  cluster?: string;
  /** Names the key and the fix. Never contains a secret. */
  message: string;
  /** Set if the setting is used all the same. */
  isWarning?: true;
  /** Set if a value is ignored because its key is misspelt or misplaced. */
  isMisspelt?: true;
}

/** Where a value is: `path` as written, `setting` and `cluster` as meant. */
interface Location extends Omit<ConfigProblem, 'message'> {
  path: string;
}

type Entries = Record<string, unknown>;

/**
 * Finds unknown keys, unknown clusters, invalid namespaces, and mistyped tokens.
 *
 * @param config - The whole app config, because `statefulApps` itself may be misspelt.
 * @param clusters - The names that the Kubernetes plugin has. If absent, names are not checked.
 */
export function findConfigProblems(
  config: unknown,
  clusters?: readonly string[],
): ConfigProblem[] {
  if (!isObject(config)) return [];
  const root = { path: ROOT, setting: ROOT };
  return [
    ...checkRoot(config),
    ...checkValue(config[ROOT], CONFIG_KEYS, root, clusters),
    ...checkWatched(config[ROOT]),
    ...checkParsed(config[ROOT]),
    ...checkKubernetesPlugin(config.kubernetes),
  ];
}

/**
 * The messages of the problems that can affect a setting, joined. A problem
 * affects the setting that it is about, its parents and its children.
 */
export function describeConfigProblems(
  problems: readonly ConfigProblem[],
  setting: string,
  cluster?: string,
): string {
  return problems
    .filter(
      it =>
        !it.isWarning &&
        (`${setting}.`.startsWith(`${it.setting}.`) ||
          it.setting.startsWith(`${setting}.`)) &&
        (cluster === undefined || (it.cluster ?? cluster) === cluster),
    )
    .map(it => it.message)
    .join(' ');
}

function* checkRoot(config: Entries): Iterable<ConfigProblem> {
  for (const [key, value] of Object.entries(config)) {
    if (key === ROOT) continue;
    if (nearest(key, [ROOT])) {
      const message = `Unknown config key ${key}. Did you mean "${ROOT}"?`;
      yield {
        setting: ROOT,
        message,
        isMisspelt: true,
      };
    } else if (isObject(value) && ROOT in value) {
      const message = `${key}.${ROOT} is ignored. Move ${ROOT} to the top level of the config.`;
      yield {
        setting: ROOT,
        message,
        ...(!(ROOT in config) && { isMisspelt: true }),
      };
    }
  }
  const { catalog } = config;
  const providers = isObject(catalog) ? catalog.providers : undefined;
  for (const key of isObject(providers) ? Object.keys(providers) : []) {
    if (key === ROOT || !nearest(key, [ROOT])) continue;
    const message = `Unknown config key catalog.providers.${key}. Did you mean "${ROOT}"?`;
    yield { setting: `catalog.providers.${ROOT}`, message };
  }
}

function checkParsed(settings: unknown): ConfigProblem[] {
  if (!isObject(settings)) return [];
  const problems: ConfigProblem[] = [];
  const reportFor = (section: string) => (message: string) =>
    problems.push({ setting: `${ROOT}.${section}`, message });
  parseAccessRules(settings.access, reportFor('access'));
  parseDefaultMetadata(settings, (setting, message) =>
    problems.push({ setting, message }),
  );
  if (isObject(settings.ownership)) {
    parseNamespaceOwners(settings.ownership.namespaces, reportFor('ownership'));
  }
  return problems;
}

/** An app that is not watched is not shown, repaired or backed up, whatever else is configured. */
function* checkWatched(settings: unknown): Iterable<ConfigProblem> {
  const listOf = (section: string): Entries[] | undefined => {
    const value = isObject(settings) ? settings[section] : undefined;
    const list = isObject(value) ? value.clusters : undefined;
    return Array.isArray(list) ? list.filter(isObject) : undefined;
  };
  const nameOf = ({ name }: Entries): string => String(name).trim();
  const watched = listOf('watch');
  if (!watched) return;
  for (const section of ['create', 'repair', 'backups']) {
    const setting = `${ROOT}.${section}.clusters`;
    for (const entry of listOf(section) ?? []) {
      const cluster = nameOf(entry);
      const own = watched.filter(it => nameOf(it) === cluster);
      if (own.some(it => it.namespaces === undefined)) continue;
      const names = own.flatMap(it => parseNamespaceList(it.namespaces));
      const missing = parseNamespaceList(entry.namespaces).find(
        name => namespaceEntryType(name) === 'name' && !names.includes(name),
      );
      if (own.length > 0 && missing === undefined) continue;
      const what =
        own.length > 0 ? `namespace ${missing} of cluster` : 'cluster';
      const message = `${setting} lists ${what} ${quoteValue(cluster)}, which is not watched. Add it to ${ROOT}.watch.clusters.`;
      yield { setting, cluster, message };
    }
  }
}

function* checkValue(
  value: unknown,
  known: ConfigKeys,
  at: Location,
  clusters?: readonly string[],
): Iterable<ConfigProblem> {
  if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) {
      const itemAt = { ...at, path: `${at.path}[${index}]` };
      if (at.setting.endsWith('.clusters') && typeof item?.name === 'string') {
        const name = item.name.trim();
        itemAt.cluster = name;
        if (clusters && !clusters.includes(name)) {
          itemAt.cluster = nearest(name, clusters);
          yield unknownCluster(name, itemAt, clusters);
        }
      }
      yield* checkValue(item, known, itemAt, clusters);
    }
  }
  if (!isObject(value)) return;
  // The config loader drops a key whose variable is unset, which leaves its parent empty.
  if (/\.(read|probe)$/.test(at.setting) && Object.keys(value).length === 0) {
    yield problem(at, `${at.path} has no serviceAccountToken. ${UNSET_HINT}`);
  }
  for (const [key, child] of Object.entries(value)) {
    const path = `${at.path}.${key}`;
    if (RETIRED.includes(path)) continue;
    const names = Object.keys(known);
    if (!names.includes(key)) {
      yield unknownKey(key, names, at);
      continue;
    }
    const childAt = { ...at, path, setting: `${at.setting}.${key}` };
    const childKeys = known[key];
    if (childKeys !== true) {
      yield* checkValue(child, childKeys, childAt, clusters);
    } else if (key === 'namespaces') {
      yield* checkNamespaces(child, childAt);
    } else if (
      isCredentialKey(key.replace(/File$/, '')) &&
      typeof child === 'string'
    ) {
      yield* checkCredential(key, child.trim(), childAt);
    }
  }
}

function unknownKey(key: string, valid: string[], at: Location): ConfigProblem {
  // Without a space after the colon, YAML makes the value part of the key.
  const [word] = /^[a-z_-]{0,40}/i.exec(key)!;
  const isWord = /^[\w-]{1,24}$/.test(key) || word === key;
  const match = nearest(isWord ? key : word, valid);
  const shown = isWord ? key : `${match ? word : ''}…`;
  const fix = match
    ? `Did you mean "${match}"?`
    : `Valid keys: ${valid.join(', ')}.`;
  const found = problem(
    { ...at, setting: match ? `${at.setting}.${match}` : at.setting },
    `Unknown config key ${at.path}.${shown}. ${fix}`,
  );
  return match ? { ...found, isMisspelt: true } : found;
}

/** Does not list the other clusters, because the reader may not be allowed to see them. */
function unknownCluster(
  name: string,
  at: Location,
  clusters: readonly string[],
): ConfigProblem {
  const fix =
    didYouMean(name, clusters) ||
    ' Use a name from kubernetes.clusterLocatorMethods or the catalog.';
  const quoted = quoteValue(name);
  return problem(
    at,
    `${at.path}.name is ${quoted}, but the Kubernetes plugin has no such cluster.${fix}`,
  );
}

function* checkNamespaces(
  value: unknown,
  at: Location,
): Iterable<ConfigProblem> {
  const isForViewing = at.setting === `${ROOT}.clusters.namespaces`;
  const isForWatching = at.setting === `${ROOT}.watch.clusters.namespaces`;
  for (const entry of parseNamespaceList(value)) {
    const type = namespaceEntryType(entry);
    const ignored = `${at.path}: ${quoteValue(entry)} is ignored, because`;
    if (type === 'invalid') {
      yield problem(
        at,
        `${ignored} a namespace name has only letters, digits and hyphens.`,
      );
    } else if (type === 'pattern' && isForWatching) {
      yield problem(
        at,
        `${ignored} this list takes exact names. To watch all namespaces, remove the key.`,
      );
    } else if (type === 'pattern' && isForViewing) {
      yield problem(
        at,
        `${ignored} this list takes exact names. To view all namespaces, run connect with --read-all, or remove the key and bind the read role with a ClusterRoleBinding.`,
      );
    }
  }
}

function* checkCredential(
  key: string,
  text: string,
  at: Location,
): Iterable<ConfigProblem> {
  if (text === '') {
    yield problem(at, `${at.path} is empty. ${UNSET_HINT}`);
  } else if (/^\$[{(]?\w+[})]?$/.test(text)) {
    yield problem(
      at,
      `${at.path} is the name of a variable, not its value. Write it as \${NAME} in app-config.yaml.`,
    );
  } else if (/token$/i.test(key)) {
    const { text: usable, mistake } = parseToken(key, text);
    if (!mistake) return;
    const found = problem(at, `${at.path} ${mistake}`);
    yield usable ? { ...found, isWarning: true } : found;
  } else if (!key.endsWith('File')) {
    // The gateway parses certificates and keys, which requires Node.js.
    if (/^[./~]/.test(text))
      yield problem(at, `${at.path} is a path. A path belongs in ${key}File.`);
  } else if (isCredentialContent(text)) {
    const inline = key.slice(0, -'File'.length);
    yield problem(
      at,
      `${at.path} must be a path, but has a file's content. To give the content, set ${inline} instead.`,
    );
  }
}

/** The gateway reads these clusters' token and CA too. The Kubernetes plugin corrects neither. */
function* checkKubernetesPlugin(settings: unknown): Iterable<ConfigProblem> {
  const entriesOf = (
    parent: unknown,
    key: string,
  ): Array<[number, unknown]> => {
    const list = isObject(parent) ? parent[key] : undefined;
    return Array.isArray(list) ? [...list.entries()] : [];
  };
  for (const [i, method] of entriesOf(settings, 'clusterLocatorMethods')) {
    for (const [j, entry] of entriesOf(method, 'clusters')) {
      if (!isObject(entry)) continue;
      const { name, serviceAccountToken: token, caData } = entry;
      const locate = (key: string): Location => ({
        path: `kubernetes.clusterLocatorMethods[${i}].clusters[${j}].${key}`,
        setting: `kubernetes.clusterLocatorMethods.clusters.${key}`,
        cluster: String(name),
      });
      if (typeof token === 'string') {
        const at = locate('serviceAccountToken');
        const { text, mistake } = parseToken('serviceAccountToken', token);
        if (mistake) {
          const found = problem(at, `${at.path} ${mistake}`);
          yield text ? { ...found, isWarning: true } : found;
        }
      }
      if (typeof caData === 'string' && caData.includes('-----BEGIN')) {
        const at = locate('caData');
        const message = `${at.path} is PEM. This plugin accepts that, but the Kubernetes plugin requires its base64 encoding.`;
        yield { ...problem(at, message), isWarning: true };
      }
    }
  }
}

function problem(at: Location, message: string): ConfigProblem {
  return { setting: at.setting, cluster: at.cluster, message };
}

function isObject(value: unknown): value is Entries {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
