import {
  AUTH_METHOD_ADVICE,
  CA_ADVICE,
  cleanText,
  KeySelection,
  RecordChanges,
  RestoreWarning,
} from '../common';
import { changes } from './diff';
import { SnapshotState } from './SnapshotState';

interface Comparison {
  backup: SnapshotState;
  live: SnapshotState;
  selection?: KeySelection;
  records: RecordChanges[];
}

type Change = keyof RecordChanges['totals'];

const MAX_NAMES = 100;

const ACCESS_TYPES = new Map([
  ['tokens', 'token'],
  ['policies', 'policy'],
  ['roles', 'role'],
  ['authMethods', 'auth method'],
  ['bindingRules', 'binding rule'],
]);

/** The consequences of a restore that need attention, the most dangerous first. */
export function restoreWarnings(comparison: Comparison): RestoreWarning[] {
  const warnings = comparison.selection
    ? [vault, heldKeys, prefixSiblings]
    : [
        vault,
        accessReturns,
        servicesVanish,
        locks,
        accessEnds,
        authMethods,
        caChanges,
      ];
  return warnings.map(it => it(comparison)).filter(({ count }) => count > 0);
}

function warning(
  code: RestoreWarning['code'],
  message: string,
  names: string[],
  count = names.length,
): RestoreWarning {
  const shown = names.slice(0, MAX_NAMES).map(name => cleanText(name, 400));
  return { code, message, count, names: shown };
}

function vault({ backup, live, selection = {} }: Comparison): RestoreWarning {
  const { prefix = '', keys } = selection;
  const paths = [...new Set([...backup.vaultPaths, ...live.vaultPaths])].filter(
    path =>
      keys?.some(key => key.startsWith(path)) ??
      (path.startsWith(prefix) || prefix.startsWith(path)),
  );
  const isDeleted = paths.some(path => !backup.vaultPaths.includes(path));
  const found = warning(
    'vault',
    'Vault stores its data here. Stop all Vault servers before the restore. Afterwards, start Vault and unseal it with the keys that were valid at the time of the backup.',
    paths,
  );
  const message = `${found.message} The backup lacks Vault's data, so that data is deleted.`;
  return isDeleted ? { ...found, message, isDataDeleted: true } : found;
}

/** The names and the number of the access records with one of these changes. */
function accessRecords(
  { records }: Comparison,
  kinds: Change[],
): [string[], number] {
  const types = records.filter(({ type }) => ACCESS_TYPES.has(type));
  const names = types.flatMap(({ type, items = [] }) =>
    items
      .filter(({ change }) => kinds.includes(change))
      .map(({ name }) => `${ACCESS_TYPES.get(type)} ${name}`),
  );
  const counts = types.flatMap(({ totals }) => kinds.map(it => totals[it]));
  return [names, counts.reduce((sum, count) => sum + count, 0)];
}

function accessReturns(comparison: Comparison): RestoreWarning {
  return warning(
    'access-returns',
    'Access that was revoked or changed since the backup returns. Revoke it again after the restore if it must not return.',
    ...accessRecords(comparison, ['added', 'changed']),
  );
}

function accessEnds(comparison: Comparison): RestoreWarning {
  return warning(
    'access-ends',
    'Access that was granted since the backup ends. Recreate what your clients need after the restore.',
    ...accessRecords(comparison, ['removed']),
  );
}

function servicesVanish({ records }: Comparison): RestoreWarning {
  const { items = [], totals } =
    records.find(({ type }) => type === 'services') ?? {};
  return warning(
    'services-vanish',
    "Service instances that were registered since the backup leave Consul's catalog. A running agent registers its own again, usually within two minutes. Register the others again yourself.",
    items.filter(({ change }) => change === 'removed').map(({ name }) => name),
    totals?.removed ?? 0,
  );
}

/** A session as its name and node. Its ID lets anyone release its locks, so it is never shown. */
export function holderOf(
  { locks: held, others }: SnapshotState,
  key: string,
): string {
  const session = held.get(key);
  if (!session) return 'nobody';
  return others.get('sessions')?.get(session)?.name ?? 'an unknown session';
}

function locks({ backup, live }: Comparison): RestoreWarning {
  const keys = [...new Set([...live.locks.keys(), ...backup.locks.keys()])]
    .filter(key => backup.locks.get(key) !== live.locks.get(key))
    .sort();
  return warning(
    'locks-change',
    'Locks change hands. A current holder loses its lock, and another client can take it while that holder still works. Stop the holders before the restore. Locks of sessions that have ended are freed, which deletes their keys if the session has the behavior "delete".',
    keys.map(
      key =>
        `${key} (now: ${holderOf(live, key)}; in the backup: ${holderOf(backup, key)})`,
    ),
  );
}

function authMethods({ backup, live }: Comparison): RestoreWarning {
  const names = [backup, live].flatMap(({ others }) =>
    [...(others.get('authMethods') ?? [])].map(([, it]) => it.name ?? ''),
  );
  return warning('auth-methods', AUTH_METHOD_ADVICE, [...new Set(names)]);
}

function caChanges({ records }: Comparison): RestoreWarning {
  const { added = 0, removed = 0 } =
    records.find(({ type }) => type === 'caRoots')?.totals ?? {};
  return warning('ca-changes', CA_ADVICE, [], added + removed);
}

function heldKeys({ backup, live }: Comparison): RestoreWarning {
  const names: string[] = [];
  for (const [key] of changes(backup.records.keys, live.records.keys)) {
    if (live.locks.has(key)) names.push(`${key} (${holderOf(live, key)})`);
  }
  return warning(
    'held-keys',
    'Keys that are held as locks are left alone, although they differ from the backup. To restore them, stop their holders first.',
    names.sort(),
  );
}

function prefixSiblings({
  backup,
  live,
  selection: { prefix = '', keys } = {},
}: Comparison): RestoreWarning {
  const siblings = new Set<string>();
  if (!keys && !prefix.endsWith('/')) {
    for (const [key] of changes(backup.records.keys, live.records.keys)) {
      const end = key.indexOf('/', prefix.length);
      siblings.add(end < 0 ? key : key.slice(0, end + 1));
    }
    siblings.delete(prefix);
    siblings.delete(`${prefix}/`);
  }
  return warning(
    'prefix-siblings',
    'The prefix does not end with "/", so the restore also changes other folders and keys whose names start with it. Add "/" to restore one folder.',
    [...siblings].sort(),
  );
}
