import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  ConsulProbe,
  PodFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { loadFixture, memberInputs } from '@stateful-apps/engine/testUtils';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';
import { openDatabase } from '../lib/database/openDatabase';
import { DatabaseHistoryStore } from './DatabaseHistoryStore';
import { HistoryRecorder } from './HistoryRecorder';
import { AppHistory, HistoryStore } from './HistoryStore';

const REF: AppRef = { cluster: 'one', namespace: 'course', name: 'consul' };
const SET = makeStatefulSet();

/** An observation of pod 0 at a given time, with its server's node ID. */
function observation(podUid: string, now: string, nodeId?: string): AppInputs {
  const pod = {
    uid: podUid,
    name: 'consul-0',
    ordinal: 0,
    owner: { kind: 'StatefulSet', name: SET.name, uid: SET.uid },
    volumes: [],
  } as unknown as PodFacts;
  return {
    ref: REF,
    now,
    statefulSet: SET,
    pods: [pod],
    claims: [],
    nodes: [],
    freshness: [{ resource: 'pods', state: 'live', since: now }],
    probes: new Map(
      nodeId
        ? [[podUid, { kind: 'consul', podUid, at: now, nodeId, errors: [] }]]
        : [],
    ),
    history: [],
  } as unknown as AppInputs;
}

describe('HistoryRecorder', () => {
  const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
  const logger = mockServices.logger.mock();
  let store: HistoryStore;

  /** A recorder that has just started and loaded its history. */
  async function started(): Promise<HistoryRecorder> {
    const recorder = new HistoryRecorder({ store, logger });
    await new Promise<void>(resolve => recorder.open(REF, SET.uid, resolve));
    return recorder;
  }

  /** Waits until what was observed is in the database. */
  async function saved(holds: (history: AppHistory) => boolean): Promise<void> {
    await eventually(
      async () => holds(await store.load('one', SET.uid)),
      'the history in the database',
    );
  }

  function observe(recorder: HistoryRecorder, inputs: AppInputs) {
    return recorder.observe({ ...inputs, ...recorder.of(SET.uid) }).history;
  }

  beforeEach(async () => {
    jest.clearAllMocks();
    const knex = await databases.init('SQLITE_3');
    store = new DatabaseHistoryStore(
      await openDatabase(
        mockServices.database({ knex, migrations: { skip: false } }),
      ),
    );
  });

  it('keeps the loss of a majority across a restart', async () => {
    const recorder = await started();
    const inputs = memberInputs();
    inputs.statefulSet.uid = SET.uid;
    for (const pod of inputs.pods) pod.owner!.uid = SET.uid;
    observe(recorder, inputs);
    for (const claim of inputs.claims) {
      claim.uid += '-new';
      claim.volumeName = `pvc-${claim.uid}`;
      claim.creationTimestamp = inputs.now;
    }
    observe(recorder, inputs);
    await saved(it => it.memberRecord?.lost !== undefined);
    expect((await started()).of(SET.uid).memberRecord?.lost).toMatchObject({
      emptied: [0, 1, 2],
    });
  });

  it('sees a replacement that happened while the backend was down', async () => {
    const first = await started();
    expect(observe(first, observation('a', '2026-11-22T10:00:00Z'))).toEqual(
      [],
    );
    await saved(({ incarnations }) => 0 in incarnations);
    const second = await started();
    const changes = observe(second, observation('b', '2026-11-22T11:00:00Z'));
    expect(changes).toMatchObject([
      { ordinal: 0, from: { podUid: 'a' }, to: { podUid: 'b' } },
    ]);
    await saved(history => history.changes.length >= 1);
  });

  it('adds a node ID that becomes known later', async () => {
    const recorder = await started();
    observe(recorder, observation('a', '2026-11-22T10:00:00Z', 'node-a'));
    observe(recorder, observation('b', '2026-11-22T10:00:01Z'));
    observe(recorder, observation('b', '2026-11-22T10:00:09Z', 'node-b'));
    await saved(({ changes }) => changes[0]?.to.nodeId !== undefined);
    const [change] = await store.list('one', SET.uid);
    expect(change).toMatchObject({
      at: '2026-11-22T10:00:01Z',
      from: { nodeId: 'node-a' },
      to: { nodeId: 'node-b' },
    });
  });

  it('detects no change before the history is loaded', () => {
    const recorder = new HistoryRecorder({ store, logger });
    recorder.open(REF, SET.uid, () => {});
    expect(observe(recorder, observation('a', '2026-11-22T10:00:00Z'))).toEqual(
      [],
    );
    expect(observe(recorder, observation('b', '2026-11-22T10:00:01Z'))).toEqual(
      [],
    );
  });

  it('distinguishes a new, empty cluster from the previous one, even after a restart', async () => {
    const first = await started();
    const before = loadFixture('consul-persistent-healthy');
    before.statefulSet.uid = SET.uid;
    expect(first.observe(before).raft?.lost).toBeUndefined();
    await saved(({ raft }) => raft !== undefined);
    const second = await started();
    const recreated = loadFixture('consul-no-volume');
    recreated.statefulSet.uid = SET.uid;
    for (const probe of recreated.probes.values() as Iterable<ConsulProbe>) {
      probe.raft!.lastLogIndex = 12;
    }
    expect(second.observe(recreated).raft?.lost).toMatchObject({
      at: recreated.now,
      highest: { lastIndex: expect.any(Number) },
    });
  });

  it('does not call data old if its server may have returned while the backend was down', async () => {
    const among = (...ordinals: number[]): AppInputs => {
      const inputs = loadFixture('consul-persistent-healthy');
      inputs.statefulSet.uid = SET.uid;
      const probes = inputs.pods
        .filter(({ ordinal }) => ordinals.includes(ordinal!))
        .map(({ uid }) => inputs.probes.get(uid) as ConsulProbe);
      const ids = probes.map(({ nodeId }) => nodeId);
      for (const probe of probes) {
        probe.raftServers = probe.raftServers!.filter(({ nodeId }) =>
          ids.includes(nodeId),
        );
      }
      const answers = probes.map(probe => [probe.podUid, probe] as const);
      return { ...inputs, probes: new Map(answers) };
    };
    const first = await started();
    first.observe(among(0, 1, 2));
    first.observe(among(1, 2));
    await saved(({ raft }) => raft?.former?.length === 1);
    const second = await started();
    expect(second.observe(among(0)).raft?.lost).toBeUndefined();
    expect(first.observe(among(0)).raft?.lost).toBeDefined();
  });

  it('continues during a database outage, logs it once, and saves afterwards', async () => {
    const recorder = await started();
    observe(recorder, observation('a', '2026-11-22T10:00:00Z'));
    const none = new Error('No database.');
    const save = jest.spyOn(store, 'save').mockRejectedValue(none);
    const load = jest.spyOn(store, 'load').mockRejectedValue(none);
    const changes = observe(recorder, observation('b', '2026-11-22T10:00:01Z'));
    expect(changes).toHaveLength(1);
    recorder.open({ ...REF, name: 'other' }, 'other', () => {});
    for (const second of [2, 3]) {
      observe(recorder, observation('b', `2026-11-22T10:00:0${second}Z`));
      await new Promise(resolve => setImmediate(resolve));
    }
    expect(save.mock.calls.length + load.mock.calls.length).toBeGreaterThan(2);
    expect(logger.warn).toHaveBeenCalledTimes(1);
    save.mockRestore();
    load.mockRestore();
    observe(recorder, observation('c', '2026-11-22T10:00:04Z'));
    await saved(history => history.changes.length >= 2);
    await eventually(
      () => logger.info.mock.calls.length === 1,
      'it says that it works again',
    );
  });

  it('remembers what an agent reported across a restart of the backend', async () => {
    const config = { dataDir: '/srv/raft', acl: true };
    const inputs = observation('a', '2026-11-22T10:00:00Z', 'node-a');
    (inputs.probes.get('a') as ConsulProbe).config = config;
    Object.assign(inputs.pods[0], { mounts: [] });
    observe(await started(), inputs);
    await saved(({ incarnations }) => incarnations[0]?.agent !== undefined);

    const restarted = await started();
    observe(restarted, observation('b', '2026-11-22T10:01:00Z'));
    expect(restarted.of(SET.uid).incarnations?.[0]).toMatchObject({
      podUid: 'b',
      agent: { role: 'server', config },
    });
  });
});
