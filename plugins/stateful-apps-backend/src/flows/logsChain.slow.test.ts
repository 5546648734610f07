import { LogEntry, LogsView } from '@stateful-apps/backstage-plugin-common';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';
import { expectDescribed } from '../__testUtils__/openApi';
import { SseReader } from '../__testUtils__/SseReader';
import { startChain } from '../__testUtils__/startChain';

const LOGS = '/apps/{cluster}/{namespace}/{name}/logs';
const SERVERS = ['consul-0', 'consul-1', 'consul-2'];

// Real HTTP all the way to the practice cluster, which runs in this process.
jest.setTimeout(120_000);

describe('logs, from the kubelets to the reader', () => {
  const readers: SseReader[] = [];
  let cluster: PracticeCluster;
  let chain: Awaited<ReturnType<typeof startChain>>;

  beforeAll(async () => {
    cluster = await startPracticeCluster();
    chain = await startChain(cluster);
    let clusters = [{ state: 'loading' }];
    while (clusters.some(({ state }) => state !== 'live')) {
      await new Promise(resolve => setTimeout(resolve, 50));
      ({ clusters } = await (await fetch(`${chain.url}/apps`)).json());
    }
  });

  afterAll(async () => {
    for (const reader of readers) reader.close();
    await chain.stop();
    await cluster.close();
  });

  function follow(): SseReader {
    const reader = new SseReader(
      `${chain.url}/apps/practice/course/consul/logs/events`,
    );
    readers.push(reader);
    return reader;
  }

  /** The route waits only briefly for slow logs, so one request may be too early. */
  async function logsOnce(
    url: string,
    isComplete: (logs: LogsView) => boolean,
  ) {
    let logs!: LogsView;
    await eventually(async () => {
      const response = await fetch(`${url}/apps/practice/course/consul/logs`);
      if (response.status !== 200) return false;
      logs = await response.json();
      expectDescribed(LOGS, response.status, logs);
      return isComplete(logs);
    }, 'the logs');
    return logs;
  }

  /** As `kubectl logs --timestamps` prints them. */
  async function printed(pod: string): Promise<string[]> {
    const response = await fetch(
      `${cluster.url}/api/v1/namespaces/course/pods/${pod}/log?timestamps=true`,
      { headers: { Authorization: `Bearer ${cluster.tokens.admin}` } },
    );
    return (await response.text()).trimEnd().split('\n');
  }

  it('has the same lines as kubectl, in chronological order', async () => {
    const { entries } = await logsOnce(chain.url, logs =>
      SERVERS.every(
        pod => logs.entries.filter(entry => entry.pod === pod).length > 20,
      ),
    );
    const times = entries.map(({ time }) => time);
    expect(times).toEqual([...times].sort());
    for (const pod of SERVERS) {
      const ours = entries
        .filter(entry => entry.pod === pod)
        .map(({ time, text }) => `${time} ${text}`.trim());
      const theirs = (await printed(pod)).map(line =>
        // Displayed lines have no tabs.
        line.replaceAll('\t', ' ').trim(),
      );
      expect(theirs.join('\n')).toContain(ours.join('\n'));
    }
  });

  it('follows a replaced pod, and closes all connections after the last reader leaves', async () => {
    const many = Array.from({ length: 5 }, follow);
    const [reader] = many;
    for (const each of many) await each.next();
    await eventually(
      () => cluster.counters.openLogs >= SERVERS.length,
      'open logs',
    );
    expect(cluster.counters.openLogs).toBe(SERVERS.length);

    cluster.store.delete('pods', 'course', 'consul-2');
    const has = (matches: (entry: LogEntry) => boolean) =>
      reader.next(({ entries = [] }) => entries.some(matches));
    await has(({ pod, note }) => pod === 'consul-2' && note === 'ended');
    await has(({ pod, note }) => pod === 'consul-2' && note === 'started');
    // The first line appears even if it was written before the pod was seen.
    const [first] = await printed('consul-2');
    await has(({ time }) => first.startsWith(time));

    for (const each of many) each.close();
    while (cluster.counters.openLogs > 0) {
      await new Promise(resolve => setTimeout(resolve, 50));
    }
  });

  it('names the missing RBAC permission', async () => {
    const strict = await startPracticeCluster({
      users: { probe: { rules: [] } },
    });
    const other = await startChain(strict);
    const { sources } = await logsOnce(
      other.url,
      logs =>
        logs.sources.length > 0 &&
        logs.sources.every(({ state }) => state !== 'opening'),
    );
    expect(sources).toHaveLength(3);
    expect(sources[0]).toMatchObject({
      state: 'failed',
      message: expect.stringMatching(
        /cannot get pods\/log in namespace course/,
      ),
    });
    await other.stop();
    await strict.close();
  });
});
