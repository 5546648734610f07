import { AppView, BackupsView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { appPath } from '../backend/appPath';
import { backedUp } from '../backups/backedUp';
import { untilHealthy } from '../create/directCreation';
import { Scaffolder } from '../create/Scaffolder';
import { kill } from '../repair/securedApp';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

/** Longer than two probes of an app that is not healthy. */
const STAYS_MS = 25_000;

/** Waits until the app's status has this reason. */
export function reaches(
  app: ChangedApp,
  reason: string,
): Promise<AppView['verdict']> {
  return eventually(300_000, async () => {
    const { verdict } = await app.run.api.app(app.ref);
    assert.equal(verdict.reason, reason, verdict.sentence);
    return verdict;
  });
}

/** Fails if the app reads Healthy during the change or soon after it, or no longer reports the loss. */
async function keepsLoss(
  app: ChangedApp,
  change: () => Promise<unknown>,
): Promise<AppView['verdict']> {
  const changed = change().then(() => sleep(STAYS_MS, true));
  while (!(await Promise.race([changed, sleep(500, false)])))
    assert.notEqual((await app.run.api.app(app.ref)).verdict.state, 'healthy');
  return reaches(app, 'RecreatedEmpty');
}

/** Runs the shipped template, and approves its plan as on the app's tab. */
async function restoreByTemplate(app: ChangedApp, backup: string) {
  const { run, ref } = app;
  const task = new Scaffolder(run.api.baseUrl).run(
    { name: 'restore-consul-cluster', ref },
    { app: ref, backup },
  );
  // A task follows only a run that is approved after its start.
  await Promise.race([task, sleep(15_000)]);
  await eventually(120_000, () => app.approve({ repair: 'restore', backup }));
  const { status, text } = await task;
  assert.equal(status, 'completed', text);
}

/** Waits until the app is healthy, and requires the key `kept` on every server. */
export async function hasKey(app: ChangedApp): Promise<void> {
  await untilHealthy(app.run, app.ref);
  for (const ordinal of [0, 1, 2])
    assert.equal(await app.sh(ordinal, 'consul kv get -stale kept'), 'yes');
}

/** Loses all servers, repairs the empty cluster and restores. Consul 1.13 has no cluster ID. */
export async function lossOutlastsRepair(
  app: ChangedApp,
  version: '1.13' | '1.14',
): Promise<void> {
  const hasId = version === '1.14';
  const loseAll = async () => {
    await kill(app, [0, 1, 2]);
    await reaches(app, 'RecreatedEmpty');
    // The first leader draws the ID a moment after its election.
    await eventually(60_000, async () => {
      const { next } = await reaches(app, 'RecreatedEmpty');
      assert.equal(/restore by hand/.test(next!.sentence), !hasId);
    });
  };
  let backup = '';
  let snapshot = '';
  await app.step(`Consul ${version} loses all servers`, async () => {
    await app.create(
      app.consul({
        preset: 'course',
        image: `hashicorp/consul:${version}`,
        // The quorum repair then rebuilds on 1.13, and restarts in place on 1.14.
        persistence: { type: hasId ? 'emptyDir' : 'none' },
      }),
    );
    await app.sh(0, 'consul kv put kept yes');
    backup = await backedUp(app);
    snapshot = await app.sh(
      0,
      'consul snapshot save /tmp/s >&2 && base64 /tmp/s | tr -d "\\n"',
    );
    await loseAll();
  });
  await app.step(
    'a quorum repair of the empty cluster ends no loss',
    async () => {
      const { since } = await keepsLoss(app, () =>
        app.sh(0, 'consul kv put newer yes'),
      );
      let said = '';
      const after = await keepsLoss(app, async () => {
        await kill(app, [1, 2]);
        const { id, plan } = await eventually(
          300_000,
          () => app.approve({ repair: 'quorum' }),
          3_000,
        );
        said = `${plan.strategy}: ${plan.loss?.sentence}`;
        const { state, why } = await app.ended(id);
        assert.equal(state, 'done', why);
      });
      assert.match(said, /lacks all data from before the loss/);
      assert.equal(after.since, since);
      assert.equal(await app.sh(1, 'consul kv get -recurse'), 'newer:yes');
      return said;
    },
  );
  await app.step('nor does a backup of the empty cluster', async () => {
    await keepsLoss(app, async () => {
      const request = {
        repair: 'restore',
        backup: await backedUp(app),
      } as const;
      const { id } = await eventually(120_000, () => app.approve(request));
      assert.equal((await app.ended(id)).state, 'done');
    });
    const { recovery } = (await app.run.api.get(
      `${appPath(app.ref)}/backups`,
    )) as BackupsView;
    assert.equal(recovery?.backupId, backup);
  });
  await app.step('the restore template ends it', async () => {
    await restoreByTemplate(app, backup);
    await hasKey(app);
  });
  await app.step(
    `a restore by hand ends ${
      hasId ? 'the next loss' : 'it only with the command'
    }`,
    async () => {
      await loseAll();
      const restore = () =>
        eventually(60_000, () =>
          app.sh(
            0,
            `echo ${snapshot} | base64 -d >/tmp/s && consul snapshot restore /tmp/s`,
          ),
        );
      if (hasId) await restore();
      else {
        const { next } = await keepsLoss(app, restore);
        await app.run.kubectl.script(next!.command!, 60_000);
      }
      await hasKey(app);
    },
  );
  await app.step('undoing a restore brings the loss back', async () => {
    /** Returns the safety backup. */
    const restore = async (from: string) => {
      const request = { repair: 'restore', backup: from } as const;
      const { id } = await eventually(120_000, () => app.approve(request));
      const { state, why, safetyBackup } = await app.ended(id);
      assert.equal(state, 'done', why);
      return safetyBackup!;
    };
    await loseAll();
    const emptied = await restore(backup);
    await hasKey(app);
    const restored = await restore(emptied);
    await reaches(app, 'RecreatedEmpty');
    const { sentence } = await keepsLoss(app, async () => {});
    assert.match(sentence, /lost again/);
    await restore(restored);
    await hasKey(app);
  });
}

/** Restores an upload of the empty cluster, and loses all servers again. The first backup stays the one to restore. */
export async function lossOutlastsUpload(app: ChangedApp): Promise<void> {
  const path = `${appPath(app.ref)}/backups`;
  const restore = async (backup: string): Promise<string | undefined> => {
    const request = { repair: 'restore', backup } as const;
    const { id } = await eventually(120_000, () => app.approve(request));
    const { state, why } = await app.ended(id);
    assert.equal(state, 'done', why);
    return why;
  };
  let backup = '';
  await app.step('Consul loses all servers', async () => {
    await app.create(
      app.consul({ preset: 'course', persistence: { type: 'emptyDir' } }),
    );
    await app.sh(0, 'consul kv put kept yes');
    backup = await backedUp(app);
    await kill(app, [0, 1, 2]);
    await reaches(app, 'RecreatedEmpty');
  });
  await app.step('an upload of the empty cluster ends no loss', async () => {
    await keepsLoss(app, () => app.sh(0, 'consul kv put newer yes'));
    const snapshot = await app.sh(
      0,
      'consul snapshot save /tmp/s >&2 && base64 /tmp/s | tr -d "\\n"',
    );
    const user = await app.run.api.forGuest();
    const response = await user.fetch(`${path}/upload`, {
      method: 'POST',
      headers: { 'content-type': 'application/octet-stream' },
      body: Buffer.from(snapshot, 'base64'),
    });
    assert.equal(response.status, 201);
    const { id } = (await response.json()) as { id: string };
    await keepsLoss(app, async () =>
      assert.match((await restore(id)) ?? '', /lost data is missing/),
    );
    const { items } = (await app.run.api.get(path)) as BackupsView;
    const unmarked = items.filter(it => !it.isDuringLoss).map(it => it.id);
    assert.deepEqual(unmarked, [backup]);
  });
  await app.step('the offer after a second loss has the data', async () => {
    await keepsLoss(app, () => kill(app, [0, 1, 2]));
    const { recovery } = (await app.run.api.get(path)) as BackupsView;
    assert.equal(recovery?.backupId, backup);
    await restore(backup);
    await hasKey(app);
  });
}
