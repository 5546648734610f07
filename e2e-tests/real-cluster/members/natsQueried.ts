import { AdviceView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { PATHS } from '../../../plugins/stateful-apps-backend-module-nats/src/parseNats';
import { appPath } from '../backend/appPath';
import { playAsOwner } from '../disasters/disastersSurvived';
import { OwnedApp } from '../disasters/OwnedApp';
import { Run } from '../Run';
import { eventually } from '../settle';
import { NatsApp } from './NatsApp';
import { StreamWriter } from './StreamWriter';

const PODS = ['db-0', 'db-1', 'db-2'];
const RESTART = { repair: 'restart' } as const;
const RECOVERY_MS = 240_000;

/** A NATS cluster whose status is compared with what a writer gets. */
class WrittenNats {
  constructor(
    readonly nats: NatsApp,
    readonly writer: StreamWriter,
  ) {}

  /** Waits for Healthy, and for acknowledged writes to every stream. */
  async recovered(): Promise<string> {
    await eventually(
      RECOVERY_MS,
      async () => {
        const { verdict } = await this.nats.app.view();
        assert.match(verdict.sentence, /^Healthy/);
        for (const [name, { failingSince }] of this.writer.streams)
          assert(!failingSince, `Writes to ${name} fail: ${verdict.sentence}`);
      },
      1_000,
    );
    assert.deepEqual(await this.writer.lost('orders'), []);
    const { length } = this.writer.streams.get('orders')!.acknowledged;
    return `${length} messages acknowledged, none lost`;
  }

  /** The status must leave Healthy within a minute of the first failed write, and then explain the outage. */
  async outage(stream: string, explanation: RegExp): Promise<string> {
    const { writer, nats } = this;
    await eventually(60_000, async () =>
      assert(writer.failingFor(stream) > 0, 'Writes still succeed.'),
    );
    await eventually(
      60_000 - 1_000 * writer.failingFor(stream),
      async () => {
        const { state, sentence } = (await nats.app.view()).verdict;
        assert.notEqual(state, 'healthy', sentence);
      },
      1_000,
    );
    const seconds = writer.failingFor(stream);
    const { verdict } = await nats.shows(explanation, 90_000);
    // A false recovery would show in this time.
    for (let turn = 0; turn < 12; turn += 1) {
      await sleep(1_000);
      const view = await eventually(30_000, () => nats.app.view());
      const { state, sentence } = view.verdict;
      assert.notEqual(state, 'healthy', sentence);
    }
    assert(writer.failingFor(stream) >= 10, 'Writes succeed again.');
    return `not Healthy within ${seconds} s; ${verdict.reason}: ${verdict.sentence}`;
  }

  /** Adds the stream `logs` with one copy, and returns its server's pod. */
  async addSingleCopy(): Promise<string> {
    const host = await this.writer.create('logs', { num_replicas: 1 });
    void this.writer.keepWriting('logs');
    await this.nats.shows(/^Healthy.*stream logs/);
    return host;
  }
}

async function recommendation(app: OwnedApp, reason: string): Promise<string> {
  return eventually(
    60_000,
    async () => {
      const { items } = (await app.backend.api.get(
        `${appPath(app.ref)}/advice`,
      )) as AdviceView;
      const found = items.find(it => it.reason === reason);
      return found?.sentence ?? assert.fail(`${reason} is not reported.`);
    },
    2_000,
  );
}

/** Starts three servers and a writer to the stream `orders`, and plays the steps. */
async function underWrites(
  app: OwnedApp,
  play: (db: WrittenNats) => Promise<void>,
): Promise<void> {
  const nats = new NatsApp(app);
  let db: WrittenNats | undefined;
  await app.step('three servers are Healthy, with roles and lag', async () => {
    await nats.apply();
    await app.ready();
    db = new WrittenNats(nats, await nats.connect());
    await db.writer.create('orders', { num_replicas: 3 });
    void db.writer.keepWriting('orders');
    const { identities, verdict } = await nats.shows(
      /^Healthy. Can tolerate 1/,
    );
    assert.deepEqual(
      identities.map(({ health }) => `${health?.role} ${health?.lag}`).sort(),
      ['follower 0', 'follower 0', 'leader 0'],
    );
    return verdict.sentence;
  });
  try {
    if (db) await play(db);
  } finally {
    await db?.writer.close();
  }
}

const restarted = (app: OwnedApp) =>
  underWrites(app, db =>
    app.step('a restart takes the leader last', async () => {
      await db.addSingleCopy();
      const { quorum } = await app.view();
      const { plan, state, why } = await app.reached(await app.start(RESTART));
      assert.equal(state, 'done', why);
      const order = plan.steps.flatMap(({ action }) =>
        action?.type === 'delete-pods' ? action.pods.map(it => it.pod) : [],
      );
      assert.deepEqual([order.length, order.at(-1)], [3, quorum?.leader]);
      assert.equal(plan.risks, undefined);
      assert.match(plan.notes?.join() ?? '', /stream logs/);
      const summary = await db.recovered();
      assert.deepEqual(await db.writer.lost('logs'), []);
      return `${order.join(', ')}; ${summary}`;
    }),
  );

/** A stream with one copy, and the loss of its server and PVC. */
const singleCopy = (app: OwnedApp) =>
  underWrites(app, async db => {
    const { nats, writer } = db;
    let host: string;
    await app.step('a single copy is named', async () => {
      host = await db.addSingleCopy();
      const { verdict, quorum } = await app.view();
      assert.equal(quorum?.canLose, 0);
      assert.match(await recommendation(app, 'FewCopies'), /stream logs/);
      const { outcome, sentence } = await app.backend.api.forecast(app.ref, {
        type: 'delete-pods',
        ordinals: [PODS.indexOf(host)],
      });
      assert.equal(outcome, 'interrupted', sentence);
      assert.match(sentence, /stream logs/);
      return `${verdict.sentence} Forecast: ${sentence}`;
    });
    await app.step('one server is killed', async () => {
      await nats.kill(host);
      const summary = await db.outage('logs', new RegExp(host));
      await eventually(30_000, async () =>
        assert.equal(writer.failingFor('orders'), 0),
      );
      return summary;
    });
    await app.step('it restarts', async () => {
      await nats.release(host);
      return db.recovered();
    });
    await app.step('its emptied PVC is reported', async () => {
      await nats.empty(host);
      const summary = await db.recovered();
      const { length } = await writer.lost('logs');
      assert(length > 0, 'The single copy has survived.');
      return `${summary}; ${length} of the single copy lost: ${await recommendation(
        app,
        'VolumeLost',
      )}`;
    });
  });

const quorumLost = (app: OwnedApp) =>
  underWrites(app, async db => {
    const { nats } = db;
    const followers = async () => {
      const { quorum } = await app.view();
      return PODS.filter(it => it !== quorum?.leader);
    };
    await app.step('two servers are frozen', async () => {
      const pods = await followers();
      await nats.signal('STOP', ...pods);
      const summary = await db.outage('orders', /Writes are failing/);
      await nats.signal('CONT', ...pods);
      return `${summary}; ${await db.recovered()}`;
    });
    await app.step('two servers are killed', async () => {
      const pods = await followers();
      await nats.kill(...pods);
      const summary = await db.outage('orders', /Writes are failing/);
      await nats.release(...pods);
      return `${summary}; ${await db.recovered()}`;
    });
  });

const majorityEmptied = (app: OwnedApp) =>
  underWrites(app, async db => {
    const { nats } = db;
    await app.step('two are emptied, and the third returns later', async () => {
      await nats.kill('db-2');
      await nats.empty('db-0', 'db-1');
      const summary = await db.outage('orders', /no majority kept it/);
      await nats.release('db-2');
      await eventually(RECOVERY_MS, async () =>
        assert.equal(db.writer.failingFor('orders'), 0),
      );
      const lost = await recommendation(app, 'VolumeLost');
      await app.ready();
      return `${summary}; ${lost} Once they have resynced: ${await db.recovered()}`;
    });
  });

const storeFull = (app: OwnedApp) =>
  underWrites(app, async db => {
    await app.step('max_file_store is reached', async () => {
      await assert.rejects(async () => {
        for (let count = 0; count < 200; count += 1)
          await db.writer.publish('orders', 'x'.repeat(100_000));
      });
      return db.outage('orders', /max_file_store.*stream orders/);
    });
    await app.step('a restart is a risk, and no refusal', async () => {
      const { risks, guards } = await app.plan(RESTART);
      assert.deepEqual(
        guards.filter(it => it.outcome !== 'pass'),
        [],
      );
      assert.deepEqual(
        risks?.map(it => [it.code, it.isRequired]),
        [['DataUnavailable', undefined]],
      );
      return risks[0].sentence;
    });
    await app.step('the advised reload fixes it', async () => {
      await db.nats.apply({ maxFileStore: '32MB' });
      await db.nats.reload('32MB', ...PODS);
      return db.recovered();
    });
  });

async function alone(app: OwnedApp): Promise<void> {
  const nats = new NatsApp(app);
  await app.step('one new server of three is not Healthy', async () => {
    await nats.apply({ replicas: 1 });
    const { verdict } = await nats.shows(/no leader/, 180_000);
    assert.notEqual(verdict.state, 'healthy');
    return verdict.sentence;
  });
}

async function storeBesidePvc(app: OwnedApp): Promise<void> {
  const nats = new NatsApp(app);
  const risks = async () => (await app.plan(RESTART)).risks ?? [];
  await app.step('a store beside the PVC stops a restart', async () => {
    await nats.apply({ hasNoStoreDir: true });
    await app.ready();
    await nats.shows(/^Healthy/);
    const [{ code, isRequired, sentence }] = await risks();
    assert.deepEqual([code, isRequired], ['ContainerDataLost', true]);
    assert.doesNotMatch(
      JSON.stringify(await app.plan(RESTART)),
      /data on the PVCs is kept/,
    );
    return `${sentence} ${await recommendation(app, 'NoPersistence')}`;
  });
  await app.step(
    'its loss is reported, and store_dir ends the risk',
    async () => {
      await nats.apply();
      await app.kubectl('delete', 'pod', ...PODS);
      await app.ready();
      const { verdict } = await nats.shows(
        /No member is known to have the old/,
      );
      await app.run.kubectl.script(verdict.next!.command!);
      await nats.shows(/^Healthy/);
      assert.deepEqual(await risks(), []);
    },
  );
}

/** An app that cannot be queried keeps its status and its rolling restart. */
const unqueried =
  (options: Parameters<NatsApp['apply']>[0], why: RegExp) => (app: OwnedApp) =>
    app.step('it stays at Pods ready, and restarts', async () => {
      const nats = new NatsApp(app);
      await nats.apply(options);
      await app.ready();
      const { verdict, provider } = await nats.shows(why);
      assert.match(verdict.sentence, /^Pods ready/);
      assert.equal(provider, undefined);
      await app.operate(RESTART);
      return verdict.sentence;
    });

/** What probing costs while someone views the app. */
const cost = (app: OwnedApp) =>
  underWrites(app, async ({ nats, writer }) => {
    const cpuMs = async () => {
      const stat = await readFile(`/proc/${app.backend.pid()}/stat`, 'utf8');
      const [user, system] = stat.split(') ')[1].split(' ').slice(11, 13);
      return 10 * (Number(user) + Number(system));
    };
    const measure = async () => {
      // Probes are faster for 20 s after a pod has changed.
      await sleep(25_000);
      const before = await cpuMs();
      for (let turn = 0; turn < 6; turn += 1) {
        await nats.shows(/^Healthy/);
        await sleep(10_000);
      }
      const spent = (await cpuMs()) - before;
      let bytes = 0;
      for (const pod of PODS) {
        const proxy = `/api/v1/namespaces/${app.ref.namespace}/pods/${pod}:8222/proxy`;
        for (const path of Object.values(PATHS))
          bytes += (await app.kubectl('get', '--raw', proxy + path)).length;
      }
      return `${bytes} bytes per round of probes; the backend uses ${spent} ms of CPU per minute`;
    };
    await app.step('one stream is probed', measure);
    await app.step('100 streams are probed', async () => {
      for (let count = 1; count < 100; count += 1)
        await writer.create(`events-${count}`, { num_replicas: 3 });
      return measure();
    });
  });

/** Compares the NATS module's answers with a writer's. `DISASTER_STORIES` selects some stories, separated by commas. */
export function natsQueried(run: Run): Promise<void> {
  return playAsOwner(run, [
    {
      restarted,
      'single-copy': singleCopy,
      'quorum-lost': quorumLost,
      'majority-emptied': majorityEmptied,
      'store-full': storeFull,
      alone,
      'store-beside-pvc': storeBesidePvc,
      'no-raftz': unqueried({ image: 'nats:2.9' }, /raftz/),
      'port-blocked': unqueried({ http: '127.0.0.1:8222' }, /port 8222/),
    },
    { cost },
  ]);
}
