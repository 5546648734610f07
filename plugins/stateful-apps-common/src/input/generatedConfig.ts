import { AppConfig, Config, ConfigReader } from '@backstage/config';
import { asRecord } from '../lib/json';

const GENERATED = 'app-config.stateful-apps.yaml';

/** The keys that only these plugins read. Other plugins get Backstage's order of files. */
const OURS = /^(catalog\.providers\.)?statefulApps/;

/** A setting that `connect` generated, and that an earlier file sets differently. */
interface Conflict {
  path: string[];
  file: string;
}

/** The private fields of Backstage's `ConfigReader`, and of the proxy around it. */
interface Reader extends Partial<AppConfig> {
  config?: Reader;
  fallback?: Reader;
}

/**
 * The loaded files, with the lowest priority first. `Config` has no method for
 * them, and loading them again could give other files than the backend has.
 */
function filesOf(reader: Reader | undefined): AppConfig[] {
  if (!reader) return [];
  const { config, fallback, data = {}, context = '' } = reader;
  return config ? filesOf(config) : [...filesOf(fallback), { data, context }];
}

const valueAt = (data: unknown, path: string[]): unknown =>
  path.reduce((value, key) => asRecord(value)?.[key], data);

/** The generated owner of `prod/shop` would also outrank the user's owner of `shop`. */
function ownValue({ data }: AppConfig, path: string[]): unknown {
  const anyCluster = path.map(key => key.replace(/.*\//, ''));
  return valueAt(data, path) ?? valueAt(data, anyCluster);
}

/** A variable gives `'true'` for `true`. */
const textOf = (value: unknown): string =>
  typeof value === 'object' ? JSON.stringify(value) : String(value);

function conflictsIn(
  value: unknown,
  earlier: AppConfig[],
  path: string[] = [],
): Conflict[] {
  const file = earlier.filter(it => ownValue(it, path) !== undefined).pop();
  if (!file) return [];
  const own = ownValue(file, path);
  const conflict = { path, file: file.context };
  const section = asRecord(value);
  // A section with only comments is null, and sets nothing.
  if (!section || (own !== null && !asRecord(own)))
    return textOf(own) === textOf(value) ? [] : [conflict];
  // Parts of two stores would name a third place.
  const isOtherStore =
    path.join('.') === 'statefulApps.backups.store' &&
    ['directory', 'bucketName'].some(
      key => (valueAt(own, [key]) ?? section[key]) !== section[key],
    );
  if (isOtherStore) return [conflict];
  return Object.entries(section).flatMap(([key, child]) =>
    conflictsIn(child, earlier, [...path, key]),
  );
}

function readFiles(config: Config) {
  const files = filesOf(config as Reader);
  const at = files.findIndex(it => it.context === GENERATED);
  const all = at < 0 ? [] : conflictsIn(files[at].data, files.slice(0, at));
  const ours = all.filter(it => OURS.test(it.path.join('.')));
  return { files, at, ours, others: all.filter(it => !ours.includes(it)) };
}

/**
 * The config in which the user's files outrank the file of `connect`, although
 * the start command loads that file after them.
 *
 * @param warn - Gets a message for each generated value that is not used.
 */
export function preferOwnSettings(
  config: Config,
  warn?: (message: string) => void,
): Config {
  const { files, at, ours } = readFiles(config);
  if (ours.length === 0) return config;
  const data = JSON.parse(JSON.stringify(files[at].data));
  for (const { path, file } of ours) {
    delete asRecord(valueAt(data, path.slice(0, -1)))![path.at(-1)!];
    warn?.(
      `${path.join('.')} comes from ${file}, not from ${GENERATED}. To use the generated value, remove yours; see the upgrade step "Your config files win" in CHANGELOG.md.`,
    );
  }
  files[at] = { data, context: GENERATED };
  return ConfigReader.fromConfigs(files);
}

/** A warning for each setting of another plugin that the file of `connect` overrides. */
export function overriddenSettings(config: Config): string[] {
  return readFiles(config).others.map(
    ({ path, file }) =>
      `${path.join('.')} in ${file} has no effect, because ${GENERATED} overrides it. Run connect with --write, which removes the key there, and restart the backend.`,
  );
}
