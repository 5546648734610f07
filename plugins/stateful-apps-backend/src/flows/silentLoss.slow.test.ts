import { TimelineEntry } from '@stateful-apps/backstage-plugin-common';
import { Deed } from 'practice-cluster';
import { PracticeDriver } from '../__testUtils__/PracticeDriver';

jest.setTimeout(60_000);

/** The probe interval of an app without viewers. */
const PROBED_EVERY_MS = 60_000;
/** Time allowed for a probe to time out. */
const ANSWER_MS = 5_000;

const LOSSES: Array<[string, Deed]> = [
  ['a node is cut off', { kind: 'node', node: 'node-2', verb: 'unplug' }],
  [
    'a server hangs, of which Kubernetes knows nothing',
    { kind: 'signal-server', pod: 'consul-persistent-1', signal: 'STOP' },
  ],
];

describe('a failure in an app without viewers', () => {
  it.each(LOSSES)('is noticed within a minute: %s', async (_, fault) => {
    const stage = await PracticeDriver.start(1, 'claim');
    try {
      // A recently viewed app is probed more often for a while.
      await stage.pass(PROBED_EVERY_MS);
      const lostAt = stage.now();
      await stage.act(fault);
      await stage.pass(PROBED_EVERY_MS + ANSWER_MS);
      const noticed = await firstRecorded(stage, lostAt);
      expect(noticed).toMatchObject({ lane: 'verdict', was: 'healthy' });
      expect(Date.parse(noticed.at) - lostAt).toBeLessThanOrEqual(
        PROBED_EVERY_MS + ANSWER_MS,
      );
    } finally {
      await stage.stop();
    }
  });
});

/**
 * Waits for the database to have a status entry since that time, and returns
 * the first.
 */
async function firstRecorded(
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
