import { readRecording } from '../__testUtils__/readRecording';
import { AppInputs } from '../common';
import { assessApp } from '../status/assessApp';
import { nextTimeline } from './nextTimeline';
import { TimelineMarks } from './Track';

describe('a StatefulSet that is recreated around its pods', () => {
  it('adds no pod events to the timeline, in whatever order the watches report it', () => {
    const states: Array<(inputs: AppInputs) => void> = [
      () => {},
      ({ pods }) => pods.forEach(pod => delete pod.owner),
      inputs => {
        for (const pod of inputs.pods) pod.owner!.uid = 'previous';
        Object.assign(inputs, { namesakes: inputs.pods, pods: [] });
        inputs.statefulSet.creationTimestamp = inputs.now;
      },
      () => {},
    ];
    let marks: TimelineMarks = new Map();
    const reasons = states.flatMap(change => {
      const inputs = readRecording('template-larger');
      change(inputs);
      const next = nextTimeline(marks, inputs, assessApp(inputs, 1));
      marks = next.marks;
      return next.changes.map(({ entry }) => entry.reason);
    });
    expect(reasons).toEqual(['Healthy', 'Healing', 'Healthy']);
  });

  it('is dated by its creation, not by when it is first seen', () => {
    const inputs = readRecording('template-larger');
    const { marks } = nextTimeline(new Map(), inputs, assessApp(inputs, 1));
    const creationTimestamp = '2026-01-02T03:04:05Z';
    Object.assign(inputs.statefulSet, { uid: 'later', creationTimestamp });
    const { changes } = nextTimeline(marks, inputs, assessApp(inputs, 2));
    expect(changes[0].entry).toMatchObject({
      reason: 'SetMadeAnew',
      at: '2026-01-02T03:04:05.000Z',
    });
  });

  it('explains the missing pod if a lower one lacks its new PVC', () => {
    const inputs = readRecording('failed-update');
    const expected = {
      state: 'needs-person',
      reason: 'PodNotCreated',
      sentence: expect.stringMatching(
        /^consul-2: No pod is created while pod consul-0 lacks PVC data-consul-0.*FailedUpdate/,
      ),
      next: { sentence: expect.stringMatching(/^Do not delete another pod/) },
    };
    const { verdict } = assessApp(inputs, 1);
    expect(verdict).toMatchObject(expected);
    expect(verdict.evidence[0].value).toMatch(/^update Pod consul-0 .* failed/);
    expect(assessApp({ ...inputs, events: [] }, 1).verdict).toMatchObject(
      expected,
    );
  });

  describe('with a second PVC template', () => {
    function assess(minutesLater: number, missing?: number) {
      const inputs = readRecording('template-larger');
      const { claimTemplates } = inputs.statefulSet;
      claimTemplates.push({ ...claimTemplates[0], name: 'logs' });
      inputs.pods = inputs.pods.filter(({ ordinal }) => ordinal !== missing);
      const created = Date.parse(inputs.statefulSet.creationTimestamp!);
      inputs.now = new Date(created + minutesLater * 60_000).toISOString();
      return assessApp(inputs, 1).verdict;
    }

    it('expects the lowest pod back', () => {
      expect(assess(1, 0).state).toBe('healing');
      expect(assess(1, 1).reason).toBe('PodNotCreated');
    });

    it('is stuck if no pod is replaced', () => {
      expect(assess(1).reason).not.toBe('RolloutStuck');
      expect(assess(3)).toMatchObject({
        reason: 'RolloutStuck',
        next: {
          sentence: expect.stringMatching(
            /^Replace store-0 before any other pod/,
          ),
        },
      });
    });
  });
});
