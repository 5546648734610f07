import { whyNotForServices } from './pipelines';

const sentence = 'At stake.';

describe('whyNotForServices', () => {
  it.each([
    { loss: { sentence } },
    { risks: [{ code: 'EmptyDirCleared', sentence }] },
    { risks: [{ code: 'ManualFailover', isRequired: true, sentence }] },
  ])('leaves a restart with %j to users', plan => {
    expect(whyNotForServices({ repair: 'restart' }, plan)).toContain(sentence);
  });

  it('allows a restart with a warning', () => {
    expect(
      whyNotForServices(
        { repair: 'restart' },
        { risks: [{ code: 'FieldManaged', sentence }] },
      ),
    ).toBeUndefined();
  });
});
