import { TimelineEntry } from '@stateful-apps/backstage-plugin-common';
import { Deed } from 'practice-cluster';
import { PracticeDriver } from './__testUtils__/PracticeDriver';

jest.setTimeout(60_000);

/** How often the servers of an app are asked at which nobody looks. */
const PROBED_EVERY_MS = 60_000;
/** A server that does not answer is given time. */
const ANSWER_MS = 5_000;

const LOSSES: Array<[string, Deed]> = [
  ['a node is cut off', { kind: 'node', node: 'node-2', verb: 'unplug' }],
  [
    'a server hangs, of which Kubernetes knows nothing',
    { kind: 'signal-server', pod: 'consul-persistent-1', signal: 'STOP' },
  ],
];

describe('a loss at which nobody looks', () => {
  it.each(LOSSES)('is noticed within a minute: %s', async (_, deed) => {
    const stage = await PracticeDriver.start(1, 'claim');
    try {
      // What was looked at before is asked more often for a while.
      await stage.pass(PROBED_EVERY_MS);
      const lostAt = stage.now();
      await stage.act(deed);
      await stage.pass(PROBED_EVERY_MS + ANSWER_MS);
      const noticed = await firstTold(stage, lostAt);
      expect(noticed).toMatchObject({ lane: 'verdict', was: 'healthy' });
      expect(Date.parse(noticed.at) - lostAt).toBeLessThanOrEqual(
        PROBED_EVERY_MS + ANSWER_MS,
      );
    } finally {
      await stage.stop();
    }
  });
});

/** The first verdict that the timeline has since then; the database takes it in its own time. */
async function firstTold(
  stage: PracticeDriver,
  since: number,
): Promise<TimelineEntry> {
  for (;;) {
    const { body } = await stage.get('/timeline');
    const items: TimelineEntry[] = body.items;
    const found = items.findLast(
      ({ lane, at }) => lane === 'verdict' && Date.parse(at) >= since,
    );
    if (found) return found;
    await new Promise(resolve => setTimeout(resolve, 20));
  }
}
