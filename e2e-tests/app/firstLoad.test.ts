import { expect, test } from '@playwright/test';
import { join } from 'node:path';
import { measureBundle } from '../../bench/measures/bundle';
import { judge } from '../../bench/results/Result';

test('what we add to the first load of the built app is within its goal @main', () => {
  const [added] = measureBundle(join(__dirname, '..', '..'));
  // No script of ours would be a fault of the measure: the plugin itself is loaded first.
  expect(added.ours).toBeGreaterThan(1_000);
  expect(judge(added), `${added.ours} B with gzip`).toBe('yes');
});
