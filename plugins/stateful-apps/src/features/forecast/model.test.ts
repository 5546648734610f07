import { LabeledOutcome, outcomeAppearance } from './model';

it.each<[LabeledOutcome, string, string]>([
  [{ outcome: 'interrupted', staysAvailable: true }, 'staysAvailable', 'good'],
  [
    { outcome: 'interrupted', mayStayAvailable: true },
    'mayStayAvailable',
    'busy',
  ],
  [{ outcome: 'interrupted' }, 'outcome.interrupted', 'busy'],
  [
    { outcome: 'data-lost', mayStayAvailable: true },
    'outcome.data-lost',
    'bad',
  ],
])('labels %j as %s', (forecast, key, tone) => {
  expect(outcomeAppearance(forecast, text => text)).toEqual({
    word: `whatIf.${key}`,
    tone,
  });
});
