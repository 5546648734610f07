import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Backend } from '../backend/startBackend';
import { untilHealthy } from '../create/directCreation';
import { withTemplates } from '../repair/byTemplate';
import { Run } from '../Run';
import { eventually } from '../settle';
import { playStories } from './appsChanged';
import { ChangedApp } from './ChangedApp';
import { lossOutlastsRepair, lossOutlastsUpload } from './emptiedCluster';

async function logEnd(app: ChangedApp) {
  const info = await app.sh(0, 'consul info');
  const read = (key: string) =>
    Number(new RegExp(`\\b${key} = (\\d+)`).exec(info)?.[1]);
  return { term: read('last_log_term'), index: read('last_log_index') };
}

/** Waits until the three current pods vote. */
function untilFormed(app: ChangedApp): Promise<void> {
  return eventually(
    240_000,
    async () => {
      const peers = await app.sh(0, 'consul operator raft list-peers');
      const voters = peers.split('\n').filter(it => it.includes(' true '));
      const addresses = await app.pods('.status.podIP');
      assert(addresses.length === 3 && voters.length === 3, peers);
      for (const address of addresses)
        assert(voters.join().includes(` ${address}:`), peers);
    },
    3_000,
  );
}

async function killAll(app: ChangedApp): Promise<void> {
  await app.kubectl('delete', 'pod', '-l=app=app', '--grace-period=1');
}

/** Makes the new cluster's log longer than the lost one. */
async function outgrow(app: ChangedApp, index: number): Promise<void> {
  await assert.rejects(app.sh(0, 'consul kv get before'), /No key exists/);
  await app.sh(
    0,
    `curl -s -X PUT -d 1 'http://localhost:8500/v1/kv/new/[0-${index + 50}]'`,
  );
  assert((await logEnd(app)).index > index);
}

/** Makes the leader lose an election, until the term is later than `term`. */
function electBeyond(app: ChangedApp, term: number): Promise<void> {
  return eventually(300_000, async () => {
    const peers = await app.sh(0, 'consul operator raft list-peers');
    const leader = Number(/^app-(\d) .* leader /m.exec(peers)![1]);
    await app.sh(
      leader,
      'pid=$(pidof consul); kill -STOP $pid; sleep 20; kill -CONT $pid',
    );
    await untilFormed(app);
    assert((await logEnd(app)).term > term);
  });
}

async function lostUnseen(app: ChangedApp, { pid }: Backend): Promise<void> {
  const verdict = async () => (await app.run.api.app(app.ref)).verdict;
  const reaches = (reason: string) =>
    eventually(120_000, async () =>
      assert.equal((await verdict()).reason, reason),
    );
  const unobserved = async <T>(change: () => Promise<T>) => {
    process.kill(pid, 'SIGSTOP');
    return change().finally(() => process.kill(pid, 'SIGCONT'));
  };
  const prepare = async () => {
    await untilHealthy(app.run, app.ref);
    await app.sh(0, 'consul kv put before kept');
    return logEnd(app);
  };
  const reportsLoss = async (before: object) => {
    await reaches('RecreatedEmpty');
    await sleep(15_000);
    const { reason, next } = await verdict();
    assert.equal(reason, 'RecreatedEmpty');
    await app.run.kubectl.script(next!.command!, 60_000);
    await untilHealthy(app.run, app.ref);
    return `From ${JSON.stringify(before)} to ${JSON.stringify(await logEnd(app))}`;
  };

  await app.step(
    'an unobserved loss with a longer log and a later term is reported',
    async () => {
      await app.create(app.consul({ preset: 'course' }));
      const before = await prepare();
      await unobserved(async () => {
        await killAll(app);
        await untilFormed(app);
        await electBeyond(app, before.term);
        await outgrow(app, before.index);
      });
      return reportsLoss(before);
    },
  );
  await app.step('an observed loss stays, even in a later term', async () => {
    const before = await prepare();
    await Promise.all([killAll(app), reaches('AllLost')]);
    await unobserved(async () => {
      await untilFormed(app);
      await electBeyond(app, before.term);
      await outgrow(app, before.index);
    });
    return reportsLoss(before);
  });
  await app.step(
    'servers that are replaced in turn, unobserved, are no loss',
    async () => {
      await prepare();
      await unobserved(async () => {
        for (const ordinal of [0, 1, 2]) {
          await app.kubectl('delete', 'pod', `app-${ordinal}`);
          await untilFormed(app);
        }
      });
      // The backend first shows the status from before it was suspended.
      await sleep(30_000);
      await untilHealthy(app.run, app.ref);
      assert.equal(await app.sh(2, 'consul kv get before'), 'kept');
    },
  );
}

/** Loses all Consul servers so that the new log does not reveal it. It suspends its backend, which other stories therefore cannot share. */
export function totalLossReported(run: Run): Promise<void> {
  return playStories(run, 'total-loss', { 'total-loss': lostUnseen });
}

/** Repairs and restores a Consul that has lost all data, with and without a cluster ID. */
export function emptiedClustersRecovered(run: Run): Promise<void> {
  return playStories(
    run,
    'emptied',
    {
      'with-id': app => lossOutlastsRepair(app, '1.14'),
      'without-id': app => lossOutlastsRepair(app, '1.13'),
      upload: lossOutlastsUpload,
    },
    withTemplates(run),
  );
}
