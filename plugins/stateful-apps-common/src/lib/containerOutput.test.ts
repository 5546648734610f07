import { publicMessage, withoutStoredOutput } from './containerOutput';

it.each([
  'db-0: The pod is running but not ready. The kubelet last reported "Readiness probe failed: redis://:s3cret@cache".',
  'The kubelet last reported "Readiness probe failed: command timed out: "cli". s3cret". Also affected: db-1.',
  'The kubelet last reported "Readiness probe failed: a". Waiting for s3cret".',
  'The kubelet last reported "Readiness probe failed: AUTH s3cret and then it was cut…',
  'The pod has made no progress for 11 minutes: Startup probe failed: one\ns3cret.',
  'Exec lifecycle hook ([consul leave -token=s3cret]) for Container "consul" failed',
])('removes the stored output from %j', sentence => {
  const [{ text }] = withoutStoredOutput([{ text: sentence }]);
  expect(text).not.toContain('s3cret');
  expect(text).toContain('requires the logs permission');
});

it('keeps text that only mentions a probe', () => {
  const data = { text: 'Check why the readiness probe fails: it has no port.' };
  expect(withoutStoredOutput(data)).toEqual(data);
});

it.each(['Unhealthy', 'FailedPreStopHook', 'FailedPostStartHook'])(
  'does not quote the event %s',
  reason => {
    expect(publicMessage({ reason, message: 's3cret' })).toBe(
      `see the pod's ${reason} event`,
    );
  },
);
