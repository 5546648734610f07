import { lossOfRun } from '../../common';
import { progressOf, whyNotForServices } from './pipelines';

const sentence = 'At stake.';

describe('whyNotForServices', () => {
  it.each([
    { loss: { sentence } },
    { risks: [{ code: 'EmptyDirCleared', sentence }] },
  ])('leaves a restart with %j to users', plan => {
    expect(whyNotForServices({ repair: 'restart' }, plan)).toContain(sentence);
  });

  it('allows a restart with a risk that is no loss', () => {
    expect(
      whyNotForServices(
        { repair: 'restart' },
        { risks: [{ code: 'UnpacedRollout', isRequired: true, sentence }] },
      ),
    ).toBeUndefined();
  });
});

it('keeps in the progress of a run that it stopped before any loss', () => {
  const run = {
    state: 'stopped',
    request: { repair: 'restore' },
    plan: { loss: { sentence }, steps: [{}, { isPointOfNoReturn: true }] },
    steps: [{ startedAt: '2026-11-22T10:00:00Z', notes: [] }, { notes: [] }],
  };
  expect(lossOfRun(progressOf(run))).toMatch(/lost nothing/);
});
