import { expect, test } from '@playwright/test';
import { join } from 'node:path';
import { measureBundle } from '../../bench/measures/bundle';
import { judge } from '../../bench/results/Result';

test('the plugin stays within its first-load budget in the built app @main', () => {
  const [added] = measureBundle(join(__dirname, '..', '..'));
  // The plugin is part of the first load, so a size near zero would be a
  // measuring error.
  expect(added.plugin).toBeGreaterThan(1_000);
  expect(judge(added), `${added.plugin} B with gzip`).toBe('yes');
});
