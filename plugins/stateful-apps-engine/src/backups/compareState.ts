import { KeySelection, RecordChanges, RestoreChanges } from '../common';
import { changes } from './diff';
import { restoreWarnings } from './restoreWarnings';
import { SnapshotState } from './SnapshotState';

/** In the order of display. Any other type follows under its own name. */
const TITLES = new Map([
  ['tokens', 'ACL tokens'],
  ['policies', 'ACL policies'],
  ['roles', 'ACL roles'],
  ['authMethods', 'Auth methods'],
  ['bindingRules', 'Binding rules'],
  ['services', 'Service instances'],
  ['nodes', 'Nodes'],
  ['checks', 'Health checks'],
  ['sessions', 'Sessions'],
  ['configEntries', 'Config entries'],
  ['intentions', 'Legacy intentions'],
  ['preparedQueries', 'Prepared queries'],
  ['peerings', 'Cluster peerings'],
  ['peeringTrustBundles', 'Peering trust bundles'],
  ['peeringSecrets', 'Peering secrets'],
  ['caRoots', 'Service mesh CA roots'],
  ['caConfig', 'Service mesh CA configuration'],
  ['caProviderStates', 'Service mesh CA keys'],
  ['autopilot', 'Autopilot configuration'],
]);

/** Per type and kind of change, so that many additions do not hide a removal. */
const MAX_NAMES = 100;

/**
 * What a restore of `backup` changes in `live`.
 *
 * @param selection - The keys of a partial restore, with which both snapshots were read.
 * @internal
 */
export function compareState(
  backup: SnapshotState,
  live: SnapshotState,
  selection?: KeySelection,
): RestoreChanges {
  const types = selection
    ? []
    : [...TITLES.keys(), ...backup.others.keys(), ...live.others.keys()];
  const records = [...new Set(types)]
    .map(type => compareType(type, backup, live))
    .filter(({ totals }) => totals.added + totals.changed + totals.removed > 0);
  const keys = { added: 0, changed: 0, removed: 0 };
  for (const [key, change] of changes(backup.records.keys, live.records.keys)) {
    if (!selection || !live.locks.has(key)) keys[change] += 1;
  }
  return {
    warnings: restoreWarnings({ backup, live, selection, records }),
    keys,
    records,
  };
}

/** A restore keeps the running servers, and the leader registers them again. */
function isServerNode(name: string, states: SnapshotState[]): boolean {
  const nodes = states.flatMap(({ catalog }) => catalog.get(name) ?? []);
  return nodes.length > 0 && nodes.every(({ isServer }) => isServer);
}

function compareType(
  type: string,
  backup: SnapshotState,
  live: SnapshotState,
): RecordChanges {
  const saved = backup.others.get(type) ?? new Map();
  const current = live.others.get(type) ?? new Map();
  const totals = { added: 0, changed: 0, removed: 0 };
  const named = { ...totals };
  const items: NonNullable<RecordChanges['items']> = [];
  for (const [id, change] of changes(saved, current)) {
    if (type === 'nodes' && isServerNode(id, [backup, live])) continue;
    totals[change] += 1;
    const { name } = saved.get(id) ?? current.get(id);
    if (name && named[change]++ < MAX_NAMES) items.push({ name, change });
  }
  return {
    type,
    title: TITLES.get(type) ?? `Other records (${type})`,
    totals,
    items: items.sort((a, b) => (a.name < b.name ? -1 : 1)),
  };
}
