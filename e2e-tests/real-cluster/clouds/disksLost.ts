import {
  BackupsView,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { backedUp } from '../backups/backedUp';
import { ChangedApp } from '../change/ChangedApp';
import { untilHealthy } from '../create/directCreation';
import { eventually } from '../settle';
import { withHostsOff } from './hosts';

const QUORUM: RepairRequest = { repair: 'quorum' };

async function claimUids(app: ChangedApp): Promise<string[]> {
  const path = '-o=jsonpath={.items[*].metadata.uid}';
  return (await app.kubectl('get', 'pvc', path)).trim().split(' ');
}

async function confirmHosts(app: ChangedApp, nodes: string[]): Promise<void> {
  const hosts = await eventually(
    180_000,
    async () => {
      const { guards, refusedBy } = await app.plan(QUORUM);
      const listed = guards.flatMap(it => it.hosts ?? []);
      assert(refusedBy);
      assert.deepEqual(listed.map(it => it.node).sort(), [...nodes].sort());
      return listed;
    },
    3_000,
  );
  await app.post('host-confirmations', {
    request: QUORUM,
    hosts: hosts.map(it => it.id),
    names: nodes,
  });
}

/** Waits until the repair only lacks nodes, and has backed up the one copy. */
async function untilWaiting(app: ChangedApp, id: string): Promise<void> {
  const api = await app.run.api.forGuest();
  const get = (path: string) => api.get(`${appPath(app.ref)}/${path}`);
  await eventually(
    480_000,
    async () => {
      const { why = '', steps } = (await get(`repairs/${id}`)) as RepairRun;
      assert.match(why, /Add 2 nodes/);
      assert(steps.some(it => it.notes.at(-1)?.code === 'obstacle'));
      const { items } = (await get('backups')) as BackupsView;
      assert(
        items.some(it => it.trigger === 'after-repair' && !it.afterLossAt),
      );
      const { verdict } = await app.run.api.app(app.ref);
      assert.match(verdict.next?.sentence ?? '', /^Add a new node/);
    },
    3_000,
  );
}

/** Two of three hosts lose power with their node-local PVCs. The user recovers without kubectl. */
export async function disksLost(app: ChangedApp): Promise<void> {
  const { run } = app;
  let [lost, claims]: string[][] = [[], []];
  let id = '';
  await app.step('three servers on node-local PVCs', async () => {
    const persistence = { type: 'claim', storageClass: 'standard' };
    const antiAffinity = { type: 'required' };
    await app.create(app.consul({ persistence, antiAffinity }));
    const nodes = await app.pods('.spec.nodeName');
    assert.equal(new Set(nodes).size, 3);
    await app.sh(0, 'consul kv put kept yes');
    claims = await claimUids(app);
    lost = nodes.slice(1);
  });
  if (lost.length !== 2) return;

  await withHostsOff(run, lost, async () => {
    await app.step('the confirmed hosts need a required risk', async () => {
      await confirmHosts(app, lost);
      await eventually(
        180_000,
        async () => {
          const { risks, guards } = await app.plan(QUORUM);
          const codes = risks?.map(it => it.code);
          assert.deepEqual(codes, ['HostDataGivenUp'], JSON.stringify(guards));
        },
        3_000,
      );
      assert.equal((await run.api.app(app.ref)).verdict.reason, 'QuorumLost');
      await assert.rejects(app.approve(QUORUM, []), /HostDataGivenUp/);
      assert.deepEqual(await claimUids(app), claims);
    });
    await app.step('backups work while the repair lacks nodes', async () => {
      ({ id } = await eventually(240_000, () => app.approve(QUORUM), 5_000));
      await untilWaiting(app, id);
      return backedUp(app);
    });
  });
  // The hosts stand in for new ones. No PVC refers to their old data.
  await app.step(
    'the repair finishes, and has replaced only the lost PVCs',
    async () => {
      const { state, why, steps } = await app.ended(id);
      assert.equal(state, 'done', why);
      assert(
        steps.every(it => it.outcome === 'done'),
        why,
      );
      const now = await claimUids(app);
      assert.deepEqual(
        claims.map(it => now.includes(it)),
        [true, false, false],
      );
      return why;
    },
  );
  await app.step(
    'every server has the data after the hosts return',
    async () => {
      await untilHealthy(run, app.ref);
      for (const ordinal of [0, 1, 2])
        assert.equal(await app.sh(ordinal, 'consul kv get -stale kept'), 'yes');
    },
  );
}
