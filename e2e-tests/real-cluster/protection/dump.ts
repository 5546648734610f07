import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { appPath } from '../backend/appPath';
import { setRules } from '../cluster/admissionRules';
import { OwnedApp } from '../disasters/OwnedApp';
import { postgresManifest, sql } from '../disasters/postgres';
import { FOR_MANUAL_POD } from '../documented';
import { eventually } from '../settle';
import { followRecipe } from './recipe';
import { TestBucket } from './TestBucket';

/** Saves the manual's `bucket.conf`, and creates the bucket with it. */
async function createBucket({ run }: OwnedApp, bucket: TestBucket) {
  const page = join(run.checkout, 'docs/without-snapshots.md');
  const [, text] = /```ini\n([^`]+)```/.exec(await readFile(page, 'utf8'))!;
  const file = join(bucket.directory, 'bucket.conf');
  await writeFile(
    file,
    text
      .replace('<access-key>', bucket.key.accessKey)
      .replace('<secret-key>', bucket.key.secretKey)
      .replace('<region>', 'us-east-1'),
  );
  await eventually(
    90_000,
    () => run.kubectl.script(`curl -fsSK '${file}' -X PUT ${bucket.url}`),
    2_000,
  );
}

/** Runs the CronJob's Job once with an edit, and returns the log of the container that fails. */
async function failWith(
  app: OwnedApp,
  container: string,
  edit: (manifest: string) => string,
): Promise<string> {
  const [cronJob] = await app.run.kubectl.get([
    '-n',
    app.ref.namespace,
    'cronjob/postgres-dump',
  ]);
  const spec = { ...cronJob.spec.jobTemplate.spec, backoffLimit: 0 };
  const metadata = { name: container };
  const job = { apiVersion: 'batch/v1', kind: 'Job', metadata, spec };
  await app.run.kubectl.apply(edit(JSON.stringify(job)), app.ref.namespace);
  const name = `job/${container}`;
  await app.kubectl('wait', '--for=condition=Failed', '--timeout=2m', name);
  return app.kubectl('logs', name, '-c', container);
}

function untilProtected(app: OwnedApp): Promise<string> {
  return eventually(
    120_000,
    async () => {
      const { state, reason, isStated } = (await app.view()).protection ?? {};
      assert.deepEqual([state, isStated], ['protected', true], reason);
      return reason!;
    },
    2_000,
  );
}

async function play(app: OwnedApp, bucket: TestBucket): Promise<void> {
  const follow = (heading: string, dump = '') =>
    followRecipe(
      app,
      heading,
      {
        'bucket-url': bucket.url,
        image: 'postgres:15',
        service: 'postgres',
        user: 'postgres',
        database: 'postgres',
        dump,
      },
      bucket.directory,
    );
  const list = async () => (await follow('List the dumps')).trim().split('\n');
  let first = '';
  await app.step('it runs on the default StorageClass', async () => {
    const objects: Array<Record<string, any>> = await postgresManifest(app);
    delete objects.at(-1)!.spec.volumeClaimTemplates[0].spec.storageClassName;
    await app.apply(objects);
    await app.ready();
    await sql(app, 'create table orders as select generate_series(1, 1000)');
    await eventually(30_000, async () =>
      assert.match(
        `${(await app.view()).protection?.reason}`,
        /without-snapshots\.md/,
      ),
    );
    await createBucket(app, bucket);
    await setRules(app.run.kubectl, app.ref.namespace, FOR_MANUAL_POD);
    return app.kubectl('get', 'pvc', '-o=jsonpath={..storageClassName}');
  });
  await app.step('the first dump makes it Protected', async () => {
    await follow('Create the CronJob');
    await follow('Take the first dump');
    [first] = await list();
    return untilProtected(app);
  });
  await app.step('an empty dump and a used name fail the Job', async () => {
    const [empty, used] = await Promise.all([
      failWith(app, 'dump', it => it.replace(' postgres;', ' template1;')),
      failWith(app, 'upload', it =>
        it.replace(/\$\(date .*?\)/, first.split('.').at(-1)!),
      ),
    ]);
    assert.match(empty, /no tables/);
    assert.match(used, /error: 412/);
    assert.deepEqual(await list(), [first]);
  });
  await app.step('the lost PVC is reported', async () => {
    await app.kubectl('delete', 'pvc/data-postgres-0', 'pod/postgres-0');
    await app.ready();
    await sql(app, "create table later as select 'kept' note");
    return eventually(
      90_000,
      async () => {
        const { loss, protection } = await app.view();
        assert(loss && protection?.state !== 'protected', protection?.reason);
        return protection?.reason;
      },
      2_000,
    );
  });
  await app.step('a wrong name changes no data', async () => {
    await assert.rejects(follow('Restore a dump', 'missing'), /error: 404/);
    assert.equal(await sql(app, 'table later'), 'kept');
  });
  await app.step('the rows return, and the newer ones are kept', async () => {
    // The failed attempt left a database that is named after its second.
    await sleep(1_000);
    await follow('Restore a dump', first);
    assert.equal(await sql(app, 'select count(*) from orders'), '1000');
    const replaced = await sql(
      app,
      "select datname from pg_database where datname like 'replaced%'",
    );
    const later = await app.kubectl(
      ...['exec', 'postgres-0', '--', 'psql', '-U', 'postgres'],
      ...['-d', replaced, '-tAc', 'table later'],
    );
    assert.equal(later, 'kept');
  });
  await app.step('the next dump protects it again', async () => {
    const { loss } = await app.view();
    await app.backend.api.post(`${appPath(app.ref)}/accepted-losses`, {
      at: loss?.at,
    });
    await follow('Take the first dump');
    assert.equal((await list()).length, 2);
    return untilProtected(app);
  });
}

/** PostgreSQL on storage without snapshots is dumped to a bucket, loses its PVC, and gets its rows back. */
export async function dumpRestored(app: OwnedApp): Promise<void> {
  let bucket: TestBucket | undefined;
  await app.step('the bucket starts', async () => {
    bucket = await TestBucket.start();
  });
  if (bucket) await play(app, bucket).finally(() => bucket?.stop());
}
