import { FixtureName, loadFixture } from '../__fixtures__';
import { ANNOTATION_SNAPSHOTS } from '../common';
import { assessApp } from './assessApp';

const LOST: FixtureName[] = ['consul-all-lost', 'consul-recreated-empty'];

describe.each(LOST)('%s', name => {
  function nextWith(savedAgoMs: number | 'never'): string {
    const inputs = loadFixture(name);
    inputs.savedAt =
      savedAgoMs === 'never'
        ? 'never'
        : new Date(Date.parse(inputs.now) - savedAgoMs).toISOString();
    return assessApp(inputs, 1).verdict.next!.sentence;
  }

  it.each([
    [
      60_000,
      /backed up the data less than an hour ago, at 2026-\d\d-\d\dT\d\d:\d\d/,
    ],
    [3_700_000, /backed up the data an hour ago/],
    [5 * 3_600_000, /backed up the data 5 hours ago/],
    [6 * 24 * 3_600_000, /backed up the data 6 days ago/],
    ['never' as const, /No backup is known/],
  ])('describes a repair backup of this age in ms: %s', (savedAgoMs, words) => {
    expect(nextWith(savedAgoMs)).toMatch(words);
  });

  it('names the snapshot tool from the annotation', () => {
    const inputs = loadFixture(name);
    inputs.savedAt = 'never';
    inputs.statefulSet.annotations = { [ANNOTATION_SNAPSHOTS]: 'cronjob/save' };
    const { sentence } = assessApp(inputs, 1).verdict.next!;
    expect(sentence).toContain(
      'cronjob/save takes snapshots; check where it stores them.',
    );
    expect(sentence).not.toContain('No backup is known');
  });
});
