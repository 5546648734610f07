import {
  AppView,
  TimelineEntry,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import request from 'supertest';
import { expectDescribed } from '../__testUtils__/openApi';
import { startChain } from '../__testUtils__/startChain';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';

const PATH = '/apps/practice/course/consul';

// Real HTTP all the way to the practice cluster, which runs in this process.
jest.setTimeout(120_000);

describe('the timeline of an app that loses a pod', () => {
  let cluster: PracticeCluster;
  let chain: Awaited<ReturnType<typeof startChain>>;

  /** Oldest first. */
  async function timeline(): Promise<TimelineEntry[]> {
    const { status, body } = await request(chain.url).get(`${PATH}/timeline`);
    expectDescribed(
      '/apps/{cluster}/{namespace}/{name}/timeline',
      status,
      body,
    );
    return (body as TimelineView).items.reverse();
  }

  async function view(): Promise<Partial<AppView>> {
    return (await request(chain.url).get(PATH)).body;
  }

  beforeAll(async () => {
    // A new server becomes a voter after half a minute of the cluster's time.
    cluster = await startPracticeCluster({ speed: 3 });
    chain = await startChain(cluster);
  });

  afterAll(async () => {
    await chain.stop();
    await cluster.close();
  });

  it('records every step from healthy back to healthy', async () => {
    await eventually(
      async () => (await view()).verdict?.state === 'healthy',
      'a healthy app',
    );
    await eventually(
      async () => (await timeline()).at(-1)?.state === 'healthy',
      'a timeline that knows it',
    );
    const before = (await timeline()).length;

    cluster.store.delete('pods', 'course', 'consul-1');
    let story: TimelineEntry[] = [];
    while (story.at(-1)?.state !== 'healthy') {
      await new Promise(resolve => setTimeout(resolve, 50));
      story = (await timeline()).slice(before);
    }

    const steps = [
      'PodEnding 1',
      'PodReplaced 1',
      'StartedWithoutData 1',
      'BecameVoter 1',
    ];
    const told = story.map(({ reason, ordinal }) => `${reason} ${ordinal}`);
    expect(told.filter(it => steps.includes(it))).toEqual(steps);
    const [first] = story.flatMap(({ state }) => state ?? []);
    expect(first).toBe('healing');
  });
});
