/* eslint jest/expect-expect: ["warn", { "assertFunctionNames": ["expect*"] }] */
import { emptyDatabases } from './__testUtils__/emptyDatabases';
import { Recording } from './__testUtils__/Recording';
import { CANARY, ReleasedDriver } from './__testUtils__/ReleasedDriver';

const databases = emptyDatabases();

jest.setTimeout(300_000);

describe.each(databases.eachSupportedId())(
  'a repair that the released code left unfinished, in %p',
  id => {
    let stage;
    /** What a repair that stops must leave as it is. */
    let untouched;

    afterEach(() => stage.stop());

    async function clusterState() {
      const { store } = stage.world;
      const peers = await stage.during(
        stage.type('kubectl -n course exec consul-0 -- ls /consul/data/raft'),
      );
      return {
        containers: store
          .list('pods', 'course')
          .map(({ status }) => status.containerStatuses[0].containerID),
        selector: store.get('services', 'course', 'consul').spec.selector,
        raftFiles: peers.output.match(/peers\.\w+/g),
      };
    }

    /** Hands the database and the cluster of a checkpoint to the current backend. */
    async function upgradeAt(strategy, checkpoint, meanwhile = async () => {}) {
      const knex = await databases.init(id);
      const recording = new Recording(strategy);
      stage = await ReleasedDriver.start(strategy);
      recording.adopt(await stage.loseQuorum());
      untouched = await clusterState();
      expect(untouched.raftFiles).toEqual(['peers.info']);
      await recording.load(knex, checkpoint);
      await recording.replay(stage, knex, checkpoint);
      await meanwhile(knex);
      await stage.startBackend(knex);
      return stage.ended(recording.header.id);
    }

    async function expectRepaired({ state, why, steps }) {
      // `why` comes along to explain a failure.
      expect({ state, why }).toEqual({ state: 'done', why });
      expect(steps.filter(({ outcome }) => outcome !== 'done')).toEqual([]);
      for (const pod of ['consul-0', 'consul-1', 'consul-2']) {
        const { text } = await stage.ask(pod, `${CANARY.path}?raw`);
        expect(text).toBe(CANARY.value);
      }
      await stage.pass(10_000);
      const { containers, selector } = await clusterState();
      expect(selector).toEqual(untouched.selector);
      expect(containers).toHaveLength(untouched.containers.length);
    }

    async function expectStoppedSafely({ state, why }) {
      expect({ state, why }).toEqual({ state: 'stopped', why });
      // The rescue pod takes a moment to terminate.
      await stage.pass(10_000);
      expect(await clusterState()).toEqual(untouched);
      const { text } = await stage.ask('consul-0', `${CANARY.path}?raw&stale`);
      expect(text).toBe(CANARY.value);
    }

    it.each([
      ['rebuild', 'data saved'],
      ['rebuild', 'copy verified'],
      ['rebuild', 'clients held'],
      ['restart', 'saving data'],
    ])('resumes or stops safely: %s, %s', async (strategy, checkpoint) => {
      const run = await upgradeAt(strategy, checkpoint);
      const expectOutcome =
        run.state === 'stopped' ? expectStoppedSafely : expectRepaired;
      await expectOutcome(run);
    });

    it.each([
      ['rebuild', 'pods deleted'],
      ['rebuild', 'snapshot restored'],
      ['rebuild', 'restore verified'],
      ['restart', 'peers.json staged'],
      ['restart', 'server restarted'],
    ])('resumes: %s, %s', async (strategy, checkpoint) => {
      await expectRepaired(await upgradeAt(strategy, checkpoint));
    });

    it('stops safely if it was cancelled before the point of no return', async () => {
      const cancel = knex => knex('repairs').update({ is_cancelled: true });
      await expectStoppedSafely(
        await upgradeAt('rebuild', 'copy verified', cancel),
      );
    });

    it.each([
      ['rebuild', 'clients held'],
      ['restart', 'peers.json staged'],
    ])(
      'stops safely if a precheck fails by now: %s, %s',
      async (strategy, checkpoint) => {
        const handToArgoCd = async () =>
          stage.world.store.update('statefulsets', 'course', 'consul', set => {
            set.metadata.annotations = {
              'argocd.argoproj.io/tracking-id':
                'consul:apps/StatefulSet:course/consul',
            };
          });
        await expectStoppedSafely(
          await upgradeAt(strategy, checkpoint, handToArgoCd),
        );
      },
    );
  },
);
