// Writes the recordings. Runs on the released code: see ../__fixtures__/README.md.
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { openFileDatabase } from '../../__testUtils__/openFileDatabase';
import { ReleasedDriver } from './ReleasedDriver';

/** Each checkpoint is the database just before the first call that matches. */
const CHECKPOINTS = {
  rebuild: {
    'data saved': /^createObject pods/,
    'copy verified': /^patchObject services/,
    'clients held': /^deleteObject pods consul-\d/,
    'pods deleted': /^run count-keys/,
    'snapshot restored': /^run delete-node/,
    'restore verified': /^removed restored marker/,
  },
  restart: {
    'saving data': /^run read-disk/,
    'peers.json staged': /^run restart-server/,
    'server restarted': /^restarted/,
  },
};

const PRIMARY_KEYS = {
  identity_changes: ['cluster', 'set_uid', 'ordinal', 'to_pod_uid'],
  identities: ['cluster', 'set_uid', 'ordinal'],
  raft_records: ['cluster', 'set_uid'],
  repairs: ['id'],
  repair_steps: ['repair_id', 'step'],
  repair_backups: ['id'],
  repair_backup_chunks: ['backup_id', 'number'],
  timeline_entries: ['id'],
  timeline_marks: ['cluster', 'namespace', 'name'],
  verdict_notices: ['cluster', 'namespace', 'name'],
};

const READ_ONLY_ATTRIBUTES = /^(read|digest|count|check)-/;

jest.setTimeout(600_000);

/** Returns a function that lists the changes to the database since its last call. */
function trackChanges(knex) {
  let known = new Map();
  return async () => {
    const now = new Map();
    await knex.transaction(async tx => {
      for (const [table, columns] of Object.entries(PRIMARY_KEYS)) {
        for (const row of await tx(table)) {
          if (row.bytes) row.bytes = row.bytes.toString('base64');
          const key = Object.fromEntries(columns.map(it => [it, row[it]]));
          now.set(JSON.stringify([table, key]), { table, key, row });
        }
      }
    });
    const changes = [];
    for (const [id, { table, key, row }] of now) {
      const old = known.get(id)?.row;
      const set = Object.entries(row).filter(([it, v]) => old?.[it] !== v);
      if (!old) changes.push({ insert: table, row });
      else if (set.length > 0) {
        changes.push({ update: table, key, row: Object.fromEntries(set) });
      }
    }
    for (const [id, { table, key }] of known) {
      if (!now.has(id)) changes.push({ delete: table, key });
    }
    known = now;
    return changes;
  };
}

it.each(['rebuild', 'restart'])('records a %s', async strategy => {
  const stage = await ReleasedDriver.start(strategy);
  const { knex, close } = await openFileDatabase();
  const changes = trackChanges(knex);
  const open = new Map(Object.entries(CHECKPOINTS[strategy]));
  const lines = [];
  const at = () => new Date(stage.now()).toISOString();

  async function reach(moment) {
    for (const [checkpoint, pattern] of open) {
      if (!pattern.test(moment)) continue;
      open.delete(checkpoint);
      lines.push(...(await changes()), { checkpoint, at: at() });
    }
  }

  /** Records a call that changes the cluster, once it has succeeded. */
  async function observe(gateway, call, [target, what, ...rest]) {
    const { command } = what ?? {};
    await reach(`${call} ${command ?? `${target.resource} ${target.name}`}`);
    const line = { call, at: at(), target, what };
    if (call === 'load') {
      const bytes = await buffer(rest[0]);
      line.sha256 = createHash('sha256').update(bytes).digest('hex');
      rest[0] = (async function* whole() {
        yield bytes;
      })();
    }
    const result = await gateway[call](target, what, ...rest);
    const isSkipped =
      READ_ONLY_ATTRIBUTES.test(command ?? '') ||
      // Only the existence of the rescue pod and of the Lease matters later.
      target.pod?.endsWith('-rescue') ||
      (target.resource === 'leases' && call !== 'createObject') ||
      (result?.exitCode > 0 && command !== 'restart-server');
    if (!isSkipped) lines.push(JSON.parse(JSON.stringify(line)));
    if (command === 'restart-server') await reach('restarted');
    if (command === 'delete-marker' && what.marker) {
      await reach('removed restored marker');
    }
    return result;
  }

  const CHANGES = /^(run|load|createObject|patchObject|deleteObject)$/;
  await stage.startBackend(
    knex,
    gateway =>
      new Proxy(gateway, {
        get: (_, name) =>
          CHANGES.test(String(name))
            ? (...parameters) => observe(gateway, name, parameters)
            : gateway[name]?.bind(gateway),
      }),
  );
  const identifiers = await stage.loseQuorum();
  const plan = await stage.json('/repair-plan?repair=quorum');
  const { id } = await stage.json('/repairs', {
    request: { repair: 'quorum' },
    planId: plan.id,
    expiresAt: plan.expiresAt,
    name: stage.set,
    acceptsLoss: true,
    reason: 'Two of three servers were lost.',
  });
  expect(await stage.ended(id)).toMatchObject({ state: 'done' });
  expect([...open.keys()]).toEqual([]);
  await stage.pass(20_000);

  const paths = ['/history', '/timeline', '/repairs', `/repairs/${id}/backups`];
  const answers = [];
  for (const path of paths)
    answers.push({ path, body: await stage.json(path) });
  await stage.stop();
  lines.push(...(await changes()), { checkpoint: 'finished', at: at() });

  const migrations = await knex('knex_migrations').orderBy('id').pluck('name');
  const columns = {};
  for (const table of Object.keys(PRIMARY_KEYS)) {
    columns[table] = Object.keys(await knex(table).columnInfo());
  }
  await close();
  writeFileSync(
    join(__dirname, `../__fixtures__/${strategy}.jsonl`),
    [{ id, migrations, columns, identifiers }, ...lines, ...answers]
      .map(line => `${JSON.stringify(line)}\n`)
      .join(''),
  );
});
