import { loadFixture } from '../__fixtures__';
import { AppInputs, AppView, FailureMode, PodFacts } from '../common';
import { assessApp } from './assessApp';

type Change = (pod: PodFacts, inputs: AppInputs) => void;

/** Two web servers, with a change to the second pod. */
function web(change: Change): AppView {
  const inputs = loadFixture('web-two-identities');
  change(inputs.pods[1], inputs);
  return assessApp(inputs, 1);
}

function before(inputs: AppInputs, seconds: number): string {
  return new Date(Date.parse(inputs.now) - seconds * 1000).toISOString();
}

/** A pod that has been in its init container for this long. */
function hang(pod: PodFacts, inputs: AppInputs, seconds: number) {
  const startedAt = before(inputs, seconds);
  const [init, main] = pod.containers;
  Object.assign(pod, { phase: 'Pending', startTime: startedAt });
  Object.assign(init, { state: 'running', ready: false, startedAt });
  Object.assign(main, {
    state: 'waiting',
    reason: 'PodInitializing',
    startedAt: undefined,
  });
  inputs.events = [];
}

/** The same, with the kubelet's latest event. */
function hangWithEvent(
  pod: PodFacts,
  inputs: AppInputs,
  reason: string,
  message: string,
  secondsAgo: number,
) {
  pod.containers[0].state = 'waiting';
  inputs.events.push({
    uid: reason,
    name: reason,
    resourceVersion: '1',
    involved: { kind: 'Pod', name: pod.name, uid: pod.uid },
    type: 'Warning',
    reason,
    message,
    count: 1,
    lastTimestamp: before(inputs, secondsAgo),
  });
}

describe('a starting pod', () => {
  it.each<[string, Change, string, string, FailureMode]>([
    [
      'is at its init container for some minutes',
      (pod, inputs) => hang(pod, inputs, 500),
      'healing',
      'Starting',
      'Healing',
    ],
    [
      'is at its init container for long',
      (pod, inputs) => hang(pod, inputs, 720),
      'needs-person',
      'NotStarted',
      'NotReady',
    ],
    [
      'pulls an image after a long preparation',
      (pod, inputs) => {
        hang(pod, inputs, 720);
        hangWithEvent(pod, inputs, 'Pulling', 'Pulling image "nginx"', 300);
      },
      'healing',
      'Starting',
      'Healing',
    ],
    [
      'gets no network, just now',
      (pod, inputs) => {
        hang(pod, inputs, 30);
        hangWithEvent(
          pod,
          inputs,
          'FailedCreatePodSandBox',
          'No addresses.',
          5,
        );
      },
      'healing',
      'Starting',
      'Healing',
    ],
    [
      'gets no network for minutes',
      (pod, inputs) => {
        hang(pod, inputs, 180);
        hangWithEvent(
          pod,
          inputs,
          'FailedCreatePodSandBox',
          'No addresses.',
          5,
        );
      },
      'needs-person',
      'FailedCreatePodSandBox',
      'ContainerFails',
    ],
    [
      'has had a network for long',
      (pod, inputs) => {
        hang(pod, inputs, 180);
        hangWithEvent(
          pod,
          inputs,
          'FailedCreatePodSandBox',
          'No addresses.',
          175,
        );
        hangWithEvent(pod, inputs, 'Pulling', 'Pulling image "nginx"', 170);
      },
      'healing',
      'Starting',
      'Healing',
    ],
    [
      'is given a huge image',
      (pod, inputs) => {
        hang(pod, inputs, 1200);
        hangWithEvent(pod, inputs, 'Pulling', 'Pulling image "huge"', 660);
      },
      'healing',
      'Starting',
      'Healing',
    ],
  ])('%s', (_, change, state, reason, mode) => {
    const { identities, verdict } = web(change);
    expect(identities[1]).toMatchObject({ state, reason });
    expect(verdict).toMatchObject({ state, reason: mode });
  });

  it.each<[string, Change, RegExp, RegExp]>([
    [
      'the init container that runs',
      (pod, inputs) => hang(pod, inputs, 720),
      /no progress for 12 minutes: init container identity is still running\.$/,
      /logs web-1 -c identity$/,
    ],
    [
      'its latest event',
      (pod, inputs) => {
        hang(pod, inputs, 1200);
        hangWithEvent(pod, inputs, 'Pulled', 'The image "huge" is there', 660);
      },
      /no progress for 11 minutes: The image "huge" is there\.$/,
      /describe pod web-1$/,
    ],
  ])(
    'is reported with %s if it makes no progress',
    (_, change, sentence, command) => {
      expect(web(change).identities[1]).toMatchObject({
        sentence: expect.stringMatching(sentence),
        next: { command: expect.stringMatching(command) },
      });
    },
  );

  it('is reported as missing if the controller does not create it, unless it waits for its turn', () => {
    const inputs = loadFixture('web-two-identities');
    const [first] = inputs.pods;
    const { conditions } = first;
    first.conditions = [];
    inputs.pods = [first];
    const after = (seconds: number) => {
      inputs.now = before(inputs, -seconds);
      const view = assessApp(inputs, 1);
      inputs.previous = view;
      return view;
    };
    after(0);
    expect(after(500).identities[1]).toMatchObject({
      state: 'healing',
      reason: 'OrderedReady',
      sentence: 'No pod yet; waiting for web-0 to be running and ready.',
    });
    first.conditions = conditions;
    expect(after(5).identities[1].state).toBe('healing');
    expect(after(100).identities[1].state).toBe('healing');
    const { identities, verdict } = after(60);
    expect(identities[1]).toMatchObject({
      state: 'needs-person',
      sentence:
        'The pod is missing, and the StatefulSet controller is not creating it.',
      next: { command: expect.stringMatching(/describe statefulset web$/) },
    });
    expect(verdict.reason).toBe('PodNotCreated');
  });
});
