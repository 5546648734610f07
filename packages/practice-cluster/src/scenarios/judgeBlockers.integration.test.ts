import { judgeBlockers } from './judgeBlockers';
import { Recording } from './Recording';
import { StageForecast } from './Stage';

const blockedBy = (...reasons: string[]): StageForecast => ({
  outcome: 'blocked',
  sentence: 'Any.',
  steps: [{ blockers: reasons.map(reason => ({ reason })) }],
});

/** What each subject went through. */
function record(tracks: Record<string, string[]>): Recording {
  const phases = (values: string[]) =>
    values.map((value, from) => ({ value, from }));
  return {
    scenario: 'any',
    length: 60,
    tracks: Object.fromEntries(
      Object.entries(tracks).map(([key, values]) => [key, phases(values)]),
    ),
  };
}

const refused = record({ refusal: ['DisruptionBudget'] });
const pending = record({ 'pod leader': ['first, ready', 'new, pending'] });
const lost = record({ 'pod leader': ['first, ready', 'first, terminating'] });

describe('who was forecast to block something', () => {
  it.each([
    ['DisruptionBudget', refused],
    ['PinnedVolume', pending],
    ['NodeLost', lost],
  ])('has to: %s', (reason, recording) => {
    expect(judgeBlockers(blockedBy(reason), recording)).toEqual([]);
    expect(judgeBlockers(blockedBy(reason), record({}))).toEqual([
      `${reason} blocked nothing`,
    ]);
    expect(judgeBlockers(blockedBy(), recording)).toHaveLength(1);
  });

  it('does not count for what waited before', () => {
    const before = record({ 'pod leader': ['first, pending'] });
    expect(judgeBlockers(blockedBy(), before)).toEqual([]);
  });
});
