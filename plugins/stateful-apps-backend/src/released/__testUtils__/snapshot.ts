import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mockServices } from '@backstage/backend-test-utils';
import { Knex } from 'knex';
import { BackupDriver } from '../../__testUtils__/BackupDriver';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { SnapshotOwners } from '../../auth/SnapshotOwners';

const MIGRATIONS = join(__dirname, '../../../migrations');

export const OWNED_ENTITY = {
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Component',
  metadata: { name: 'consul', namespace: 'default', uid: 'entity-uid' },
  spec: { owner: 'group:default/platform' },
  relations: [{ type: 'ownedBy', targetRef: 'group:default/platform' }],
};

/** The identifiers that the practice cluster draws, and that rows refer to. */
export function identifiersOf({ world: { store }, set }: BackupDriver) {
  const { metadata, status } = store.get('statefulsets', 'course', set);
  const uids = ['pods', 'persistentvolumeclaims']
    .flatMap(resource => store.list(resource, 'course'))
    .map(it => [it.metadata.name, it.metadata.uid])
    .filter(([name]) => name.includes(set));
  return {
    setUid: metadata.uid,
    revision: status.updateRevision,
    ...Object.fromEntries(uids),
  };
}

/** A backend sees an app with these owners. Returns the UIDs of the VolumeSnapshots that they may use. */
export async function seeSnapshots(knex: Knex, app, owners: string[]) {
  const records = new SnapshotOwners({
    knex,
    clock: new ManualClock(),
    logger: mockServices.logger.mock(),
    owners: { load: async () => {}, of: () => owners },
  });
  // Only with a snapshot of an earlier app is the end of a synchronization reported.
  const { items } = app.snapshots;
  const earlier = { ...items[0], uid: 'unrecorded', appUid: 'earlier' };
  const inputs = {
    ...app,
    snapshots: { ...app.snapshots, items: [...items, earlier] },
  };
  const store = { get: () => ({}), contentsIn: () => [] };
  await new Promise(resolve => records.complete(inputs, store, resolve));
  return records.complete(inputs, store, () => {}).snapshots.inherited;
}

/** All rows of a SQLite database, by table. */
export async function dumpTables(knex: Knex) {
  const tables = {};
  // In the order of creation, which satisfies the foreign keys.
  const names = await knex('sqlite_master').where({ type: 'table' });
  for (const { name } of names) {
    if (/^(knex|sqlite)_/.test(name)) continue;
    tables[name] = (await knex(name)).map(row =>
      Object.fromEntries(
        Object.entries(row).map(([column, value]) => [
          column,
          Buffer.isBuffer(value) ? { base64: value.toString('base64') } : value,
        ]),
      ),
    );
  }
  return tables;
}

/** Reads the recording of a database format, with `identifiers` in place of the recorded ones. */
export function readSnapshot(format: number | string, identifiers = {}) {
  const file = join(__dirname, `../__fixtures__/format-${format}.json`);
  const text = readFileSync(file, 'utf8');
  const recorded = JSON.parse(text).identifiers;
  // Swapped, because the recording may have used today's UID for an earlier pod.
  const pairs = new Map(
    Object.keys(recorded).flatMap(name => {
      const now = identifiers[name] ?? recorded[name];
      return [
        [now, recorded[name]],
        [recorded[name], now],
      ];
    }),
  );
  const pattern = new RegExp([...pairs.keys()].join('|'), 'g');
  return JSON.parse(text.replace(pattern, found => pairs.get(found)));
}

/** Creates the released schema and the recorded rows in an empty database. */
export async function loadSnapshot(knex: Knex, { migrations, tables }) {
  for (const name of migrations) {
    await knex.migrate.up({ directory: MIGRATIONS, name });
  }
  for (const [table, rows] of Object.entries(tables)) {
    for (const recorded of rows) {
      const row = { ...recorded };
      for (const [column, value] of Object.entries(row)) {
        if (value?.base64) row[column] = Buffer.from(value.base64, 'base64');
      }
      // PostgreSQL's sequence has to issue the IDs; it issues the same ones.
      if (table === 'timeline_entries') delete row.id;
      await knex(table).insert(row);
    }
  }
}
