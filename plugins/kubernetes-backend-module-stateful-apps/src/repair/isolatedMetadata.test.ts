import { isolatedPod } from './isolatedMetadata';

it.each([
  ['labels', { app: 'db' }],
  ['annotations', { 'vault.hashicorp.com/agent-inject': 'true' }],
])('refuses a pod whose %s have %j beside a harmless entry', (field, entry) => {
  const isAccepted = more =>
    isolatedPod.safeParse({ metadata: { [field]: { team: 'shop', ...more } } })
      .success;
  expect(isAccepted({})).toBe(true);
  expect(isAccepted(entry)).toBe(false);
});
