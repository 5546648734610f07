import { t } from '../../__testUtils__/englishText';
import { placeReason } from './answerModel';
import { lastDays } from './daysModel';
import { mergeAlike, restorePoints } from './pointsModel';
import { describeSchedule } from './scheduleModel';

const on = (day: number, hour = 3) =>
  new Date(2027, 0, day, hour).toISOString();
const snapshot = (set: string, takenAt?: string, state = 'ready') => ({
  name: set,
  set,
  ordinal: 0,
  takenAt,
  state,
});

it.each([
  [{ text: '5 3 * * *' }, 'Every day at 03:05 UTC'],
  [{ text: '0 23 * * 7' }, 'Every Sunday at 23:00 UTC'],
  [{ text: '7d' }, 'Every 7 d'],
  [{ text: '5m', intervalSeconds: 3600 }, 'Every 1 h'],
  [{ text: '0 3 * * 1-5', intervalSeconds: 259_200 }, 'At least every 3 d'],
  [{ text: '0 25 * * *', intervalSeconds: 86_400 }, 'At least every 24 h'],
  [{ text: '0 3 1 * *' }, 'By the cron expression 0 3 1 * *, in UTC'],
])('says the schedule %j in words', (schedule, words) => {
  expect(describeSchedule(schedule, t)).toBe(words);
});

it.each([
  ['failing', 'healthy', 'One. Two.', 'Three.'],
  ['failing', 'needs-person', 'One.', 'Two. Three.'],
  ['protected', 'healthy', '', 'One. Two. Three.'],
])(
  'shows each sentence of a %s reason once (%s)',
  (state, status, above, below) => {
    const protection = { state, reason: 'One. Two. Three.' };
    expect(placeReason({ protection, verdict: { state: status } })).toEqual({
      above,
      below,
    });
  },
);

it('lists sets, backups and other tools together, newest first', () => {
  const copy = { answer: 'yes', source: 'CronJob dump', takenAt: on(6) };
  const own = { ...copy, source: 'Scheduled snapshots' };
  const points = restorePoints(
    {
      snapshots: {
        items: [snapshot('a', on(9)), snapshot('a', on(5)), snapshot('new')],
      },
      protection: {
        volumes: [
          { name: 'x', pvc: own, node: own, namespace: copy, cluster: copy },
        ],
      },
    },
    [{ id: 'b', createdAt: on(7) }],
  );
  expect(points.map(it => it.key)).toEqual([
    'set/new',
    'backup/b',
    'tool/CronJob dump/x',
    'set/a',
  ]);
});

it('merges only PVCs with the same answers, and keeps their oldest time', () => {
  const volume = (name: string, pvc: object) => ({
    name,
    pvc,
    node: pvc,
    namespace: pvc,
    cluster: pvc,
  });
  const rows = mergeAlike([
    volume('a', { answer: 'yes', takenAt: on(9) }),
    volume('b', { answer: 'yes', takenAt: on(9), basis: 'stated' }),
    volume('c', { answer: 'yes', takenAt: on(8) }),
  ]);
  expect(rows.map(it => [it.names, it.answers[0].takenAt])).toEqual([
    [['a', 'c'], on(8)],
    [['b'], on(9)],
  ]);
});

it('shows each of 30 days by its records, and a day without any as empty', () => {
  const items = [
    snapshot('a', on(10, 0)),
    snapshot('b', on(9, 23), 'pending'),
    snapshot('c', on(6)),
  ];
  const days = lastDays(
    {
      points: restorePoints({ snapshots: { items } }),
      runs: [
        { state: 'succeeded', startedAt: on(8) },
        { state: 'failed', startedAt: on(7) },
      ],
      tests: [
        { state: 'passed', engine: 'files', takenAt: on(8), startedAt: on(10) },
        { state: 'passed', engine: 'redis', takenAt: on(6) },
        { state: 'failed', engine: 'redis', takenAt: on(6) },
        { state: 'not-tested', engine: 'redis', takenAt: on(10) },
      ],
    },
    new Date(on(10, 12)),
  );
  expect(days).toHaveLength(30);
  expect(days.slice(-6).map(it => [it.copy, it.mark])).toEqual([
    ['none', undefined],
    ['kept', 'failed'],
    ['none', 'failed'],
    ['expired', 'readable'],
    ['none', undefined],
    ['kept', undefined],
  ]);
});
