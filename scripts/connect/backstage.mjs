import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { mentions, withoutComments } from '../install/edits.mjs';
import { readSources, readWorkspaces } from '../install/repository.mjs';
import { readText } from '../install/system.mjs';
import { clustersIn, readConfig } from './listedClusters.mjs';
import { fingerprint } from './secrets.mjs';

export const CONFIG_FILE = 'app-config.stateful-apps.yaml';

export const ALLOW_ALL =
  '@backstage/plugin-permission-backend-module-allow-all-policy';

/** The Backstage repository around a folder, else the folder itself. */
export function findRoot(start) {
  for (
    let folder = start;
    folder !== dirname(folder);
    folder = dirname(folder)
  ) {
    if (existsSync(join(folder, 'backstage.json'))) return folder;
  }
  return start;
}

/** Ignores what Git's line endings and a formatter may change. */
export const configChecksum = text => fingerprint(text.replace(/[\s'"]/g, ''));

/** The text of a top-level YAML key, without comments. */
function sectionOf(text, key) {
  const section = new RegExp(`^["']?${key}["']?\\s*:.*(\\n([ \\t].*)?$)*`, 'm');
  const plain = text.replaceAll('\r', '').replace(/(^|[ \t])#.*/gm, '');
  return section.exec(plain)?.[0] ?? '';
}

/** Drops the blocks `access` and `ownership`, whose lists `connect` does not write. */
const withoutRules = section =>
  section.replace(/^( +)(access|ownership):.*(\n(\1 .*| *)$)*/gm, '');

/** Whether a section sets one of these keys to more than an empty list, or includes a file that may. */
const sets = (section, keys) =>
  new RegExp(`(\\b(${keys})|\\$include)["']?\\s*:(?!\\s*\\[\\s*\\])`).test(
    section,
  );

/** The company's log overrides. `undefined` if they cannot be read, or if one list would be wrong for production. */
function readLogOverrides(files) {
  const setting = files.filter(
    ({ name, text, config }) =>
      name !== CONFIG_FILE &&
      !name.includes('.local.') &&
      (config?.backend?.logger?.overrides ||
        sets(sectionOf(text, 'backend'), 'overrides')),
  );
  if (setting.length === 0) return [];
  const [{ name, config }] = setting;
  const list = config?.backend?.logger?.overrides;
  return setting.length === 1 &&
    /^app-config(\.production)?\.ya?ml$/.test(name) &&
    Array.isArray(list)
    ? list
    : undefined;
}

/** What the config files that `connect` did not write already contain. */
function readHandwritten(root, checksum) {
  const files = readdirSync(root)
    .sort()
    .filter(name => /^app-config.*\.ya?ml$/.test(name))
    .map(name => ({ name, text: readText(join(root, name)) ?? '' }))
    .filter(
      it => it.name !== CONFIG_FILE || configChecksum(it.text) !== checksum,
    )
    .map(it => ({ ...it, config: readConfig(join(root, it.name)) }));
  const base = files.find(({ name }) => name === 'app-config.yaml');
  const filesWith = (section, keys) =>
    files
      .filter(({ text }) => sets(withoutRules(sectionOf(text, section)), keys))
      .map(({ name }) => name);
  const has = (section, keys) => filesWith(section, keys).length > 0;
  return {
    isConfigEdited: files.some(({ name }) => name === CONFIG_FILE),
    // Backstage replaces a list instead of merging it.
    lists: {
      kubernetes: filesWith('kubernetes', 'clusterLocatorMethods'),
      statefulApps: filesWith('statefulApps', 'clusters|keys|backupKey'),
    },
    keys: {
      repair: has('statefulApps', 'backupKey'),
      backups: has('statefulApps', 'keys'),
    },
    listed: files.flatMap(clustersIn),
    hasServiceLocator: has('kubernetes', 'serviceLocatorMethod'),
    // A deployment does not load a local file, and would run without its rules.
    hasAdmins: files.some(
      ({ name, text }) =>
        !name.includes('.local.') &&
        /\badminGroups\b/.test(sectionOf(text, 'statefulApps')),
    ),
    hasLabelSetting: files.some(({ text }) =>
      /\bfromKubernetesId\b/.test(sectionOf(text, 'statefulApps')),
    ),
    // Other files apply only to some environments.
    hasPermissions: String(base?.config?.permission?.enabled) === 'true',
    hasMemoryDatabase:
      files
        .filter(({ name }) => /^app-config(\.local)?\.yaml$/.test(name))
        .map(({ config }) => config?.backend?.database?.connection)
        .find(Boolean) === ':memory:',
    hasCreateRules: files.some(({ text, config }) =>
      config
        ? config.statefulApps?.access?.create
        : /\bgroups\b/.test(sectionOf(text, 'statefulApps')),
    ),
    logOverrides: readLogOverrides(files),
    hasSchedule: has('statefulApps', 'schedule'),
    hasStore: has('statefulApps', 'store'),
    hasProvider: has('catalog', 'statefulApps'),
    hasRequestTimeout: has('backend', 'requestTimeout'),
  };
}

/** `allow-all`, `exported` for the policy of `-node`, or `unknown`. */
function readPolicy(root) {
  const hasWorkspaces = existsSync(join(root, 'package.json'));
  const backends = (hasWorkspaces ? readWorkspaces(root) : []).filter(
    ({ role }) => role.startsWith('backend'),
  );
  // The usual folder counts even if its package.json names no role.
  const sources = [...backends, { folder: 'packages/backend' }];
  const code = withoutComments(readSources(root, sources));
  const isDiscovered =
    /\bdiscoveryFeatureLoader\b/.test(code) &&
    backends.some(({ manifest }) => manifest.dependencies?.[ALLOW_ALL]);
  if (isDiscovered || mentions(code, ALLOW_ALL)) return 'allow-all';
  return /\bcreateStatefulAppsPolicy/.test(code) ? 'exported' : 'unknown';
}

/** What `connect` must respect in a Backstage repository. */
export function readBackstage(root, checksum) {
  return { ...readHandwritten(root, checksum), policy: readPolicy(root) };
}
