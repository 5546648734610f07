import {
  awaitedForService,
  isRootPrefix,
  neededRecovery,
  restoreRequest,
} from './templates';

const view = (reason, state, more) => ({
  kind: 'consul',
  verdict: { reason, state },
  quorum: { leader: 'consul-0' },
  ...more,
});
const missing = reason => ({ backup: { missingData: { reason } } });

it('recognizes a prefix that has only slashes', () => {
  expect(['', ' ', '/', ' // ', '/a'].filter(isRootPrefix)).toEqual([
    '/',
    ' // ',
  ]);
});

it.each([
  [{ prefix: ' ' }, {}],
  [{ prefix: ' /a/ ' }, { prefix: 'a/' }],
  [{ keys: ['a', 'a'] }, { keys: ['a'] }],
])('requests a restore of %j as %j', (typed, scope) => {
  expect(restoreRequest(' b ', typed)).toStrictEqual({
    repair: 'restore',
    backup: 'b',
    ...scope,
  });
});

it.each([
  ['restore', 'AllLost', 'needs-person', {}],
  ['quorum', 'QuorumLost', 'needs-person', missing('Recreated')],
  [undefined, 'QuorumLost', 'healing', {}],
  [undefined, 'QuorumLost', 'needs-person', { kind: 'other' }],
  ['restore', 'Healthy', 'healthy', missing('Recreated')],
  [undefined, 'Healthy', 'healthy', {}],
])('needs the recovery %s for %s, %s and %j', (recovery, ...status) => {
  expect(neededRecovery(view(...status))).toBe(recovery);
});

it.each([
  [undefined, 'Healthy', 'healthy', {}],
  [
    'the end of its operation',
    'Healthy',
    'healthy',
    { operation: { state: 'running' } },
  ],
  ['a known state', 'AccessPrevented', 'unknown', {}],
  ['a leader', 'Electing', 'healing', { quorum: {} }],
  ['a leader', 'QuorumLost', 'needs-person', {}],
])('awaits %s for %s, %s and %j', (awaited, ...status) => {
  expect(awaitedForService(view(...status))).toBe(awaited);
});
