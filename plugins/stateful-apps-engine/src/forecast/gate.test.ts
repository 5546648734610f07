import { FORECAST_HARMS } from '../common';
import { decideGate } from './gate';

const decide = (fields, accept = []) =>
  decideGate(
    [
      {
        id: 'prod/shop/db',
        state: 'healthy',
        impact: { harm: 'reduced-capacity' },
        sentence: 'Why.',
        mayRecover: false,
        ...fields,
      },
    ],
    accept,
    { problems: [] },
  );
const entriesOf = ({ findings }) => findings.map(it => it.split(':')[0]);

const harm = (name, beside = {}) => ({ impact: { harm: name, ...beside } });
const BLOCKED = harm('none', { isBlocked: true });
const UNKNOWN = harm('none', { isUnknown: true });

it.each([
  [{}, [], 'proceed'],
  [{ ...harm('none'), state: 'needs-person' }, [], 'proceed'],
  [{ ...BLOCKED, state: 'healing', mayRecover: true }, [], 'wait'],
  [{ state: 'needs-person' }, ['shop/db=data-lost'], 'stop'],
  [{ state: 'needs-person' }, ['shop/db=unhealthy'], 'proceed'],
  [
    harm('at-risk'),
    ['shop/db=unhealthy', 'shop/other=at-risk', 'lab/shop/db=at-risk'],
    'stop',
  ],
  [harm('at-risk'), ['shop/db=blocked'], 'stop'],
  [{ state: 'healing', mayRecover: true }, ['shop/db=unhealthy'], 'wait'],
  [{ state: 'healing', isWaiting: true }, ['shop/db=unhealthy'], 'proceed'],
  [{ state: 'healing', isWaiting: true, mayRecover: true }, [], 'wait'],
  [
    { state: 'needs-person', hasReturningPod: true },
    ['shop/db=unhealthy'],
    'wait',
  ],
  [BLOCKED, [' prod/shop/db = Blocked'], 'proceed'],
  [harm('data-lost'), ['shop/db=blocked', 'shop/db=unknown'], 'stop'],
  [UNKNOWN, ['shop/db=quorum-lost'], 'stop'],
  [harm('down'), ['shop/db=reduced', 'shop/db=at-risk'], 'stop'],
  [
    harm('down', { isBlocked: true, isUnknown: true }),
    ['shop/db=data-lost'],
    'proceed',
  ],
])('decides for %j, accepting %j: %s', (fields, accept, decision) => {
  expect(decide(fields, accept).decision).toBe(decision);
});

it('stops at the harms that the manual forbids, and notes the lesser ones', () => {
  const gates = Object.keys(FORECAST_HARMS).map(it => decide(harm(it)));
  expect(gates.flatMap(entriesOf)).toEqual([
    'shop/db=at-risk',
    'shop/db=down',
    'shop/db=quorum-lost',
    'shop/db=data-lost',
  ]);
  expect(gates.flatMap(it => it.notes)).toEqual([
    'shop/db: Stays available. Why.',
    'shop/db: Other replicas keep serving. Why.',
    'shop/db: Some pods stop. Why.',
    'shop/db: Temporarily unavailable. Why.',
    'shop/db: Reduced capacity. Why.',
  ]);
});

it('requires the printed entry of each label, and no other', () => {
  const fields = harm('down', { isBlocked: true, isUnknown: true });
  const entries = entriesOf(decide(fields));
  expect(entries).toEqual([
    'shop/db=down',
    'shop/db=blocked',
    'shop/db=unknown',
  ]);
  expect(decide(fields, entries).decision).toBe('proceed');
  for (const entry of entries)
    expect(
      entriesOf(
        decide(
          fields,
          entries.filter(it => it !== entry),
        ),
      ),
    ).toEqual([entry]);
});

it.each([
  [harm('data-lost'), ['shop/db=data-lost']],
  [UNKNOWN, ['shop/db=unknown']],
  [harm('quorum-lost'), []],
])(
  'judges the data of a pod that its PDB may release: %j',
  (unblocked, entries) => {
    expect(
      entriesOf(decide({ ...BLOCKED, unblocked }, ['shop/db=blocked'])),
    ).toEqual(entries);
  },
);

it.each([
  [true, 'wait'],
  [false, 'stop'],
])(
  'never proceeds on a partial answer (outdated: %s)',
  (isOutdated, decision) => {
    expect(
      decideGate([], [], { problems: ['Partial.'], isOutdated }).decision,
    ).toBe(decision);
  },
);
