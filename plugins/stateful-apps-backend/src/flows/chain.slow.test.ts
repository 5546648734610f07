import { AppView, wholeView } from '@stateful-apps/backstage-plugin-common';
import { sentView } from '@stateful-apps/backstage-plugin-common/internal';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import { expectDescribed } from '../__testUtils__/openApi';
import { SseReader } from '../__testUtils__/SseReader';
import { startChain } from '../__testUtils__/startChain';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';

const EVENTS = '/apps/{cluster}/{namespace}/{name}/events';

jest.setTimeout(60_000);

describe('from the API server to the viewer', () => {
  const readers: SseReader[] = [];
  let cluster: PracticeCluster;
  let chain: Awaited<ReturnType<typeof startChain>>;

  /** Opens the stream of an app once there is one. */
  async function watch(name: string): Promise<SseReader> {
    for (;;) {
      const reader = new SseReader(
        `${chain.url}/apps/practice/course/${name}/events`,
      );
      readers.push(reader);
      await reader.answered();
      if (reader.status === 200) return reader;
      await new Promise(resolve => setTimeout(resolve, 50));
    }
  }

  async function view(
    reader: SseReader,
    matches: (it: AppView) => boolean,
  ): Promise<AppView> {
    const message = await reader.next(
      it => it.view && matches(wholeView(it.view)),
    );
    return wholeView(message.view);
  }

  beforeAll(async () => {
    cluster = await startPracticeCluster();
    chain = await startChain(cluster);
  });

  afterAll(async () => {
    for (const reader of readers) reader.close();
    await chain.stop();
    await cluster.close();
  });

  it('shows the members of Consul, and what its servers agree on', async () => {
    const reader = await watch('consul');
    const seen = await view(
      reader,
      it => it.verdict.state === 'healthy' && it.quorum?.canLose === 1,
    );
    expect(seen.kind).toBe('consul');
    expect(seen.identities.map(it => it.member?.raft).sort()).toEqual([
      'follower',
      'follower',
      'leader',
    ]);
    for (const message of reader.messages)
      expectDescribed(EVENTS, 200, message);
    expect(JSON.stringify(sentView(seen)).length).toBeLessThanOrEqual(6_000);
  });

  it('shows what each web server serves', async () => {
    const reader = await watch('web');
    const seen = await view(reader, it =>
      it.identities.every(one => one.page?.sibling),
    );
    expect(seen.identities.map(it => it.page)).toMatchObject([
      { status: 200, sibling: 'different' },
      { status: 200, sibling: 'different' },
    ]);
    for (const message of reader.messages)
      expectDescribed(EVENTS, 200, message);
  });

  it('shows the PVCs of Consul with volumes, within 6 kB', async () => {
    const reader = await watch('consul-persistent');
    const seen = await view(
      reader,
      it => it.verdict.state === 'healthy' && it.notLive.length === 0,
    );
    for (const identity of seen.identities) {
      expect(identity.volumes.find(it => it.holdsData)).toMatchObject({
        survival: expect.stringMatching(/survives-pod|dies-with-node/),
        claim: { phase: 'Bound' },
      });
    }
    expect(JSON.stringify(sentView(seen)).length).toBeLessThanOrEqual(6_000);
    const healthy = reader.messages.filter(
      it => it.view?.verdict.state === 'healthy',
    );
    for (const message of healthy) {
      for (const { volumes } of (message.view as AppView).identities) {
        expect(volumes.find(it => it.holdsData)?.claim?.phase).toBe('Bound');
      }
    }
  });

  it("streams a pod's deletion and replacement, and records them in the history", async () => {
    const reader = await watch('consul');
    await view(reader, it => it.verdict.state === 'healthy');
    const { uid } = cluster.store.get('pods', 'course', 'consul-2')!.metadata;
    const deleted = performance.now();
    cluster.store.delete('pods', 'course', 'consul-2');
    await view(reader, it => it.identities[2].pod?.deletionAt !== undefined);
    // Immediate unless the host is busy. The limit on a real cluster is 2 s.
    expect(performance.now() - deleted).toBeLessThan(5_000);
    const after = await view(
      reader,
      it =>
        it.identities[2].replaced !== undefined &&
        it.identities[2].pod?.deletionAt === undefined,
    );
    expect(after.identities[2].replaced).toMatchObject({ fromUid: uid });
    expect(after.identities[2].pod?.uid).not.toBe(uid);
    const history = async () =>
      (await fetch(`${chain.url}/apps/practice/course/consul/history`)).json();
    // The view does not wait for the database.
    await eventually(async () => (await history()).items.length > 0);
    expect(await history()).toMatchObject({
      items: [{ ordinal: 2, fromUid: uid }],
    });
  });

  it('names the missing RBAC permission if members cannot be probed', async () => {
    const strict = await startPracticeCluster({
      users: { probe: { rules: [] } },
    });
    const other = await startChain(strict);
    const url = `${other.url}/apps/practice/course/consul`;
    let seen: Partial<AppView> = {};
    while (!seen.probingOff) {
      await new Promise(resolve => setTimeout(resolve, 50));
      seen = await (await fetch(url)).json();
    }
    expect(seen.probingOff).toMatch(/pods\/proxy in namespace course/);
    expect(seen.verdict?.state).not.toBe('healthy');
    expect(seen.identities?.map(it => it.pod?.ready)).toEqual([
      true,
      true,
      true,
    ]);
    await other.stop();
    await strict.close();
  });
});
