import { FIXTURE_NAMES, loadFixture } from '../__fixtures__';
import { AppInputs } from '../common';
import { assessApp } from './assessApp';
import { needsNormalEvents } from './needsNormalEvents';

const needs = (inputs: AppInputs, laterMs = 0) =>
  needsNormalEvents({
    set: inputs.statefulSet,
    pods: inputs.pods,
    claims: inputs.claims,
    events: inputs.events.filter(
      ({ involved }) => involved.kind !== 'PersistentVolumeClaim',
    ),
    now: Date.parse(inputs.now) + laterMs,
  });

const HOUR = 3_600_000;

describe('needsNormalEvents', () => {
  it('is false only for apps whose view is the same without them', () => {
    const quiet = FIXTURE_NAMES.map(loadFixture).filter(it => !needs(it, HOUR));
    expect(quiet.length).toBeGreaterThan(10);
    for (const inputs of quiet) {
      const events = inputs.events.filter(({ type }) => type === 'Warning');
      expect(assessApp({ ...inputs, events }, 1)).toEqual(assessApp(inputs, 1));
    }
  });

  it.each(['pod-not-created', 'not-ready', 'pending-no-storage'] as const)(
    'is true for %s',
    name => {
      expect(needs(loadFixture(name), HOUR)).toBe(true);
    },
  );

  it('is true as long as the StatefulSet has a FailedCreate event', () => {
    const { events } = loadFixture('pod-not-created');
    const recovered = { ...loadFixture('web-two-identities'), events };
    expect(needs(recovered, HOUR)).toBe(true);
  });

  it('is true for 15 minutes after a container exited or a pod had a warning', () => {
    const restarted = { ...loadFixture('web-two-identities'), events: [] };
    const warned = structuredClone<AppInputs>(restarted);
    expect(needs(restarted)).toBe(false);
    const finishedAt = restarted.now;
    restarted.pods[0].containers[0].lastTermination = { finishedAt };
    warned.events = [
      { type: 'Warning', lastTimestamp: finishedAt, involved: { kind: 'Pod' } },
    ] as AppInputs['events'];

    for (const inputs of [restarted, warned]) {
      expect(needs(inputs, 14 * 60_000)).toBe(true);
      expect(needs(inputs, 16 * 60_000)).toBe(false);
    }
  });
});
