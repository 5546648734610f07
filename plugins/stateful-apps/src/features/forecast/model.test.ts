import { outcomeAppearance } from './model';

it.each<[Parameters<typeof outcomeAppearance>[0], string, string]>([
  [{ impact: { harm: 'others-serve' } }, 'staysAvailable', 'good'],
  [{ impact: { harm: 'some-pods-stop' } }, 'mayStayAvailable', 'busy'],
  [
    { impact: { harm: 'temporarily-unavailable' } },
    'outcome.interrupted',
    'busy',
  ],
  [{ impact: { harm: 'data-lost' } }, 'outcome.data-lost', 'bad'],
  [
    { impact: { harm: 'others-serve', isBlocked: true } },
    'staysAvailable. whatIf.outcome.blocked',
    'warn',
  ],
])('labels %j as %s', (forecast, key, tone) => {
  expect(outcomeAppearance(forecast, text => text)).toEqual({
    word: `whatIf.${key}`,
    tone,
  });
});
