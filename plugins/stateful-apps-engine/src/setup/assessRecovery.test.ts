import { assessRecovery } from './assessRecovery';

it.each([
  ['blocked', 'failed', 'would stop'],
  ['not-checked', 'warning', 'may block'],
])('reports an obstacle with the outcome %s as %s', (outcome, status, text) => {
  const scenarios = [
    { scenario: 'all-lost', outcome, obstacle: 'A rule.', notChecked: [] },
  ];
  const check = { checkedAt: '2026-01-01T00:00:00Z', scenarios };
  expect(assessRecovery({ app: 'consul', check })).toMatchObject({
    status,
    message: expect.stringContaining(text),
  });
});
