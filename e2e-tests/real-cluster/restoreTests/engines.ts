import {
  RestoreTestCounts,
  RestoreTestEngine,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { barePod } from '../cluster/compliant';
import { OwnedApp } from '../disasters/OwnedApp';
import { sql } from '../disasters/postgres';
import { galera } from '../quorums/galera';
import { Database, FIVE_APPS } from '../restores/fiveApps';
import { eventually } from '../settle';
import { assertNothingLeft, passedUnattended, schedule } from './tested';

type Manifest = Record<string, any>;

interface Story extends Pick<Database, 'manifest' | 'write'> {
  engine: RestoreTestEngine;
  /** The least that the test must have read. */
  counts: RestoreTestCounts;
  /** Absent if the app needs root, and so only meets the level `baseline`. */
  user?: number;
}

/** The objects, with what the Pod Security level `restricted` requires. */
function restricted(objects: Manifest[], user: number): Manifest[] {
  const copies = structuredClone(objects);
  for (const { spec } of copies) {
    const pod = spec?.template?.spec ?? spec;
    if (!pod?.containers) continue;
    pod.securityContext = {
      runAsNonRoot: true,
      runAsUser: user,
      fsGroup: user,
      seccompProfile: { type: 'RuntimeDefault' },
    };
    for (const container of pod.containers)
      container.securityContext = {
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
      };
  }
  return copies;
}

async function passes(app: OwnedApp, story: Story): Promise<void> {
  const { engine, counts, user } = story;
  const level = user ? 'restricted' : 'baseline';
  await app.step(`it has data under Pod Security ${level}`, async () => {
    await app.kubectl(
      'label',
      `namespace/${app.ref.namespace}`,
      `pod-security.kubernetes.io/enforce=${level}`,
    );
    // The log of a test is read with the probe role, and etcd's result is only there.
    await app.run.allowProbing(app.ref.namespace);
    const objects = await story.manifest(app);
    await app.apply(user ? restricted(objects, user) : objects);
    await app.ready();
    await story.write(app);
  });
  await app.step('an unattended test passes', async () => {
    await schedule(app);
    const test = await passedUnattended(app);
    assert.equal(test.engine, engine);
    for (const [unit, least] of Object.entries(counts)) {
      const read = test.counts?.[unit as keyof RestoreTestCounts] ?? 0;
      assert(read >= least, `It read ${read} ${unit}, of at least ${least}.`);
    }
    return `${test.reason} Usable after ${test.usableSeconds} s.`;
  });
  await app.step('every replica counts as tested', async () => {
    const expected = engine === 'files' ? 'readable' : 'passed';
    await eventually(
      300_000,
      async () => {
        const { test } = (await app.view()).protection ?? {};
        assert.equal(test?.state, expected, test?.reason);
      },
      2_000,
    );
  });
  await app.step('nothing is left', () => assertNothingLeft(app));
}

/** Logs the path of each request. */
const WITNESS = barePod('witness', {
  image: 'busybox',
  command: ['httpd', '-f', '-vv', '-p', '8080'],
});

/** The pods whose `archive_command` has called the witness. */
async function archivers(app: OwnedApp): Promise<string[]> {
  const log = await app.kubectl('logs', 'witness');
  return [...new Set(log.match(/(?<=url:\/)\S+/g))];
}

/** The witness answers 404, so every copy has a WAL segment that waits to be archived. */
async function archiveToWitness(app: OwnedApp): Promise<void> {
  await app.kubectl('wait', 'pod/witness', '--for=condition=Ready');
  const address = await app.kubectl(
    'get',
    'pod/witness',
    '-o=jsonpath={.status.podIP}',
  );
  await app.kubectl(
    ...['exec', 'postgres-0', '--', 'sh', '-c'],
    'echo "$0" | tee -a "$PGDATA/postgresql.conf" "$PGDATA/postgresql.auto.conf"',
    `archive_mode = on\narchive_command = 'wget -qO- http://${address}:8080/$(hostname)'`,
  );
  await app.kubectl('delete', 'pod/postgres-0');
  await app.ready();
  await FIVE_APPS.PostgreSQL.write(app);
  await sql(app, 'select pg_switch_wal()');
  await eventually(
    120_000,
    async () => assert.deepEqual(await archivers(app), ['postgres-0']),
    2_000,
  );
}

async function postgres(app: OwnedApp): Promise<void> {
  await passes(app, {
    manifest: async () => [
      ...(await FIVE_APPS.PostgreSQL.manifest(app)),
      WITNESS,
    ],
    write: archiveToWitness,
    engine: 'postgresql',
    counts: { tables: 1, rows: 1 },
    user: 999,
  });
  await app.step('only the live server ran its archive_command', async () =>
    assert.deepEqual(await archivers(app), ['postgres-0']),
  );
}

/** One member of Galera writes the same files as three. */
const MARIADB: Story = {
  async manifest() {
    const objects: Manifest[] = galera('Parallel').objects;
    objects.at(-1)!.spec.replicas = 1;
    return objects;
  },
  write: app =>
    eventually(
      90_000,
      () =>
        app.kubectl(
          ...['exec', 'db-0', '--', 'mariadb', '-h', '127.0.0.1', '-e'],
          'create database if not exists shop; use shop; create or replace table orders (n int primary key); insert into orders select seq from seq_1_to_1000',
        ),
      3_000,
    ),
  engine: 'mysql',
  counts: { tables: 1, rows: 1000 },
  user: 1001,
};

/** Each app passes an unattended test with its own engine. */
export const ENGINE_STORIES: Record<string, (app: OwnedApp) => Promise<void>> =
  {
    postgres,
    patroni: app =>
      passes(app, {
        ...FIVE_APPS.Patroni,
        engine: 'postgresql',
        counts: { tables: 1, rows: 1 },
        user: 999,
      }),
    redis: app =>
      passes(app, {
        ...FIVE_APPS.Redis,
        engine: 'redis',
        counts: { keys: 1 },
        user: 999,
      }),
    etcd: app =>
      passes(app, {
        ...FIVE_APPS.etcd,
        engine: 'etcd',
        counts: { revisions: 1 },
        user: 1000,
      }),
    mariadb: app => passes(app, MARIADB),
    nginx: app =>
      passes(app, {
        ...FIVE_APPS.nginx,
        engine: 'files',
        counts: { files: 1, bytes: 5 },
      }),
  };
