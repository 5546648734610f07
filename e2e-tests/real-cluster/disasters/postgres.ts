import {
  LeftoverClaimsView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { offerVolumeOperations } from '@stateful-apps/backstage-plugin-common/internal';
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { failuresOf } from '../Run';
import { eventually } from '../settle';
import { OwnedApp } from './OwnedApp';

export function sql(app: OwnedApp, query: string): Promise<string> {
  return eventually(
    90_000,
    () =>
      app.kubectl(
        'exec',
        'postgres-0',
        '--',
        'psql',
        '-U',
        'postgres',
        '-tAc',
        query,
      ),
    3_000,
  );
}

export async function postgresManifest(app: OwnedApp): Promise<object[]> {
  const text = await readFile(
    join(app.run.checkout, 'e2e-tests/real-cluster/manifests/postgres.yaml'),
    'utf8',
  );
  return parseAllDocuments(text).map(it => it.toJS());
}

export async function deploy(app: OwnedApp, owner?: string): Promise<void> {
  await app.apply(await postgresManifest(app), owner);
  await app.ready();
}

/** Starts PostgreSQL, writes rows and takes a snapshot. */
export function saved(app: OwnedApp): Promise<void> {
  return app.step('the only copy gets a snapshot', async () => {
    await deploy(app);
    await sql(app, 'create table orders as select generate_series(1, 1000)');
    await app.operate({ repair: 'snapshot-volumes' });
  });
}

async function restore(app: OwnedApp, request: RepairRequest): Promise<void> {
  assert.doesNotMatch(await app.operate(request), /not mounted beforehand/);
  assert.equal(await sql(app, 'select count(*) from orders'), '1000');
  await eventually(30_000, async () =>
    assert.equal((await app.view()).advice?.high, 0),
  );
}

/** PostgreSQL loses a table, its PVC and its StatefulSet. */
export async function rowsRestored(app: OwnedApp): Promise<void> {
  const offered = async () =>
    offerVolumeOperations(await app.view()).find(
      it => it.repair === 'restore-volumes',
    )!;
  const remove = (what: string) =>
    app.kubectl('delete', 'pvc/data-postgres-0', what);
  await saved(app);
  await app.step('a dropped table returns', async () => {
    await sql(app, 'drop table orders');
    await restore(app, await offered());
  });
  await app.step('a deleted PVC returns', async () => {
    await remove('pod/postgres-0');
    await app.ready();
    await restore(app, await app.recommended('VolumeLost'));
  });
  await app.step('the snapshot of the deleted app is listed', async () => {
    await remove('statefulset/postgres');
    await eventually(
      60_000,
      async () => {
        const { items } = (await app.backend.api.get(
          `/api/stateful-apps/leftover-claims?namespace=${app.ref.namespace}`,
        )) as LeftoverClaimsView;
        assert.equal(items[0]?.snapshots?.length, 1);
        await assert.rejects(app.view(), /VolumeSnapshots remain/);
      },
      2_000,
    );
  });
  await app.step('another owner of the name is refused', async () => {
    await deploy(app, 'user:default/guest');
    const request = await offered();
    await assert.rejects(app.approve(request), /another app or owner/);
    await assert.rejects(
      app.approve(request, { acceptsForeignBackup: true }),
      /403.*snapshot.download/,
    );
    await remove('statefulset/postgres');
  });
  await app.step('the same owner restores it', async () => {
    await deploy(app);
    const request = await app.recommended('VolumeLost');
    assert.equal((await app.plan(request)).risks, undefined);
    await restore(app, request);
  });
}

/** PostgreSQL loses the node that has its volume. */
export async function nodeLost(app: OwnedApp): Promise<void> {
  await saved(app);
  await restoreAfterNodeLoss(app);
}

export async function restoreAfterNodeLoss(app: OwnedApp): Promise<void> {
  await app.step('the rows return on another node', async () => {
    const tool = failuresOf(app.run);
    const node = await app.kubectl(
      'get',
      'pod/postgres-0',
      '-o=jsonpath={.spec.nodeName}',
    );
    await tool.node(['stop', '--hard'], node);
    try {
      const request = await eventually(
        180_000,
        async () => {
          const { next, sentence } = (await app.view()).verdict;
          return next?.requests?.[0] ?? assert.fail(sentence);
        },
        2_000,
      );
      const { guards, refusedBy } = await app.plan(request);
      assert.equal(refusedBy, 'GoneForGood');
      await app.run.kubectl.script(
        guards.find(it => it.guard === refusedBy)!.command!,
      );
      await restore(app, request);
    } finally {
      await tool.node(['start'], node);
    }
  });
}
