import { loadFixture } from '../__fixtures__';
import { assessApp } from '../status/assessApp';
import { withGracePeriod } from './gracePeriod';

const OLD = '2020-01-01T00:00:00Z';

/** The minutes of grace of an app that was just created. */
function minutesLeft({
  fixture = 'consul-persistent-healthy',
  status = {},
  set = {},
  claim = {},
}) {
  const inputs = loadFixture(fixture);
  const created = { creationTimestamp: inputs.now };
  Object.assign(inputs.statefulSet, created, set);
  for (const it of inputs.claims) Object.assign(it, created, claim);
  const { graceEndsAt } = withGracePeriod(
    { state: 'none', ...status },
    inputs,
    assessApp(inputs, 1),
  );
  return (
    graceEndsAt && (Date.parse(graceEndsAt) - Date.parse(inputs.now)) / 60_000
  );
}

it('gives a new app with PVCs an hour', () => {
  expect(minutesLeft({})).toBe(60);
});

it.each([
  { fixture: 'consul-no-volume' },
  { set: { creationTimestamp: OLD } },
  { set: { creationTimestamp: undefined } },
  { claim: { creationTimestamp: OLD } },
  { status: { state: 'failed' } },
  { status: { missingData: { reason: 'Recreated' } } },
])('gives no time with %j', facts => {
  expect(minutesLeft(facts)).toBeUndefined();
});
