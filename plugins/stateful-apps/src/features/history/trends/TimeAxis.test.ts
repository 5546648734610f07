import { emptyTrends } from '../../../__testUtils__/emptyTrends';
import { NOW } from '../../../__testUtils__/now';
import { timeScale } from './TimeAxis';

const ago = (minutes: number) =>
  new Date(Date.parse(NOW) - minutes * 60_000).toISOString();

it.each([
  ['1h', 3, 0, 5],
  ['1h', 12, 0, 20],
  ['1h', 3, 25, 40],
  ['1h', 45, 0, 60],
  ['24h', 3, 0, 1440],
])(
  'gives the range %s, observed for %i minutes with an event %i minutes ago, an axis of %i minutes',
  (range, observed, event, minutes) => {
    const { from, to } = timeScale({
      ...emptyTrends(range),
      lanes: [{ spans: [{ from: ago(observed), to: NOW, state: 'healthy' }] }],
      events: [{ at: ago(event), type: 'backup' }],
    });
    expect(to - from).toBe(minutes * 60_000);
  },
);
