import { FixtureName, loadFixture } from '../__fixtures__';
import { AppInputs, ConsulProbe } from '../common';
import { assessApp } from '../status/assessApp';
import { nextTimeline } from './nextTimeline';
import { TimelineMarks } from './Track';

const START = Date.parse('2026-11-22T15:00:00.000Z');

/** Stores the results of `nextTimeline`, as the backend does. */
function recorder() {
  let marks: TimelineMarks = new Map();
  return {
    observe(inputs: AppInputs) {
      const next = nextTimeline(marks, inputs, assessApp(inputs, 1));
      marks = new Map(JSON.parse(JSON.stringify([...next.marks])));
      return next.changes.map(({ entry }) => entry);
    },
  };
}

/** A fixture some seconds after the first observation, with changes applied. */
function at(
  seconds: number,
  name: FixtureName,
  change: (inputs: AppInputs) => void = () => {},
): AppInputs {
  const inputs = loadFixture(name);
  const moved = START + seconds * 1000 - Date.parse(inputs.now);
  inputs.now = new Date(START + seconds * 1000).toISOString();
  inputs.probes = new Map(
    [...inputs.probes].map(([uid, probe]) => [
      uid,
      {
        ...probe,
        at: new Date(Date.parse(probe.at) + moved).toISOString(),
      },
    ]),
  );
  change(inputs);
  return inputs;
}

/** The entries of a second observation, as `reason: sentence`. */
function entriesAfter(
  name: FixtureName,
  change: (inputs: AppInputs) => void,
): string[] {
  const timeline = recorder();
  timeline.observe(at(0, name));
  return timeline
    .observe(at(1, name, change))
    .filter(({ lane }) => lane !== 'verdict')
    .map(({ reason, sentence }) => `${reason}: ${sentence}`);
}

describe('nextTimeline', () => {
  it.each<[FixtureName[], string[]]>([
    [
      ['consul-healthy', 'consul-one-lost-just-now', 'consul-one-lost-healing'],
      [
        'verdict healthy',
        'identity 2 PodReplaced',
        'member 2 StartedWithoutData',
        'member 2 LostVote',
        'verdict healing',
      ],
    ],
    [
      ['consul-no-volume', 'consul-quorum-lost-survivor-has-data'],
      [
        'verdict healthy',
        'identity 1 PodReplaced',
        'identity 2 PodReplaced',
        'member 1 StartedWithoutData',
        'member 2 StartedWithoutData',
        'member 1 LostVote',
        'member 2 LostVote',
        'member LeaderLost',
        'verdict needs-person',
      ],
    ],
    [
      ['consul-persistent-healthy', 'consul-persistent-one-lost'],
      ['verdict healthy', 'identity 1 PodReplaced', 'verdict healing'],
    ],
  ])(
    'records the changes between the fixtures %j, causes first',
    (names, all) => {
      const timeline = recorder();
      const entries = names.flatMap(name =>
        timeline.observe(loadFixture(name)),
      );
      expect(
        entries.map(({ lane, ordinal, state, reason }) =>
          [lane, ordinal, state ?? reason]
            .filter(it => it !== undefined)
            .join(' '),
        ),
      ).toEqual(all);
      for (const { sentence, evidence } of entries) {
        expect(sentence).toMatch(/^[A-Za-z].*\.$/);
        expect(evidence).not.toHaveLength(0);
      }
    },
  );

  it('records nothing and keeps its marks if nothing changed', () => {
    const inputs = loadFixture('consul-persistent-healthy');
    const view = assessApp(inputs, 1);
    const { marks } = nextTimeline(new Map(), inputs, view);
    const again = nextTimeline(marks, inputs, view);
    expect(again.changes).toEqual([]);
    expect(again.marks).toBe(marks);
  });

  it('begins with the status, and records the previous and new state', () => {
    const timeline = recorder();
    const [first] = timeline.observe(loadFixture('consul-no-volume'));
    expect(first).toMatchObject({ state: 'healthy' });
    expect(first.was).toBeUndefined();
    const inputs = loadFixture('consul-quorum-lost-survivor-has-data');
    const { state, reason, sentence } = assessApp(inputs, 1).verdict;
    expect(timeline.observe(inputs).at(-1)).toMatchObject({
      was: 'healthy',
      state,
      reason,
      sentence,
    });
  });

  it('records when writes fail and resume during a recovery, but not its other phases', () => {
    const timeline = recorder();
    const verdicts = (
      [
        'consul-persistent-one-lost',
        'consul-quorum-away',
        'consul-electing',
        'consul-persistent-one-lost',
        'consul-quorum-away',
        'consul-persistent-healthy',
      ] as const
    ).map(name =>
      timeline
        .observe(loadFixture(name))
        .filter(({ lane }) => lane === 'verdict')
        .map(({ was, state, reason }) => `${was} > ${state} ${reason}`),
    );
    expect(verdicts).toEqual([
      ['undefined > healing Healing'],
      ['healing > healing QuorumAway'],
      ['healing > healing Electing'],
      [],
      ['healing > healing QuorumAway'],
      ['healing > healthy Healthy'],
    ]);
  });

  it.each<[string, FixtureName, (inputs: AppInputs) => void, string[]]>([
    [
      'a terminating pod',
      'web-two-identities',
      ({ pods }) => {
        pods[1].deletionTimestamp = '2026-11-22T15:00:31Z';
      },
      ['PodEnding: Pod web-1 is being deleted.'],
    ],
    [
      'a pod that vanishes',
      'web-two-identities',
      ({ pods }) => {
        pods.pop();
      },
      [
        'PodGone: Pod web-1 was found missing. Its termination was not observed.',
      ],
    ],
    [
      'a pod on another node',
      'web-two-identities',
      ({ pods }) => {
        pods[1] = { ...pods[1], uid: 'new', nodeName: 'node-3' };
      },
      [
        'PodReplaced: web-1 has a new pod.',
        'PodMoved: web-1 moved from node-2 to node-3.',
      ],
    ],
    [
      'a container that crashed',
      'single',
      ({ pods: [{ containers }] }) => {
        containers[0].restartCount = 1;
        containers[0].lastTermination = { reason: 'OOMKilled', exitCode: 137 };
      },
      [
        'ContainerRestarted: Containers of consul-single-0 have restarted once so far. Last termination of consul: OOMKilled, exit code 137.',
      ],
    ],
    [
      'an unreachable node',
      'web-two-identities',
      ({ nodes }) => {
        nodes.find(it => it.name === 'node-2')!.ready = 'Unknown';
      },
      ['NodeNotReady: Node node-2 is unreachable. Pods on it: web-1.'],
    ],
    [
      'a drain that begins',
      'web-two-identities',
      ({ nodes }) => {
        nodes.find(it => it.name === 'node-2')!.unschedulable = true;
      },
      ['NodeCordoned: Node node-2 was cordoned and is unschedulable.'],
    ],
    [
      'a PVC that loses its volume',
      'web-two-identities',
      ({ claims }) => {
        Object.assign(claims[0], { phase: 'Lost', volumeName: 'pvc-1' });
      },
      ['ClaimLost: PVC www-web-0 lost its volume pvc-1.'],
    ],
    [
      'a recreated PVC',
      'web-two-identities',
      ({ claims }) => {
        Object.assign(claims[0], { uid: 'new', volumeName: 'pvc-2' });
      },
      ['ClaimBound: PVC www-web-0 is bound to volume pvc-2. It was recreated.'],
    ],
    [
      'a deleted PVC',
      'condemned-and-leftover',
      ({ claims }) => {
        claims.splice(
          claims.findIndex(it => it.name.endsWith('-3')),
          1,
        );
      },
      ['ClaimDeleted: PVC www-web-shrinking-3 was deleted.'],
    ],
    [
      'a scaled StatefulSet',
      'web-two-identities',
      ({ statefulSet }) => {
        statefulSet.replicas = 3;
      },
      ['Scaled: The StatefulSet was scaled from 2 to 3.'],
    ],
    [
      'an election that the same server wins',
      'consul-healthy',
      ({ probes }) => {
        for (const probe of probes.values()) {
          (probe as ConsulProbe).raft!.term = 3;
        }
      },
      [
        'LeaderElected: consul-headless-0 was elected leader again, for term 3.',
      ],
    ],
  ])('records %s', (_, name, change, entries) => {
    expect(entriesAfter(name, change)).toEqual(entries);
  });

  it('does not treat a late-reported term as an election', () => {
    const timeline = recorder();
    const untold = ({ probes }: AppInputs) => {
      for (const probe of probes.values()) {
        delete (probe as ConsulProbe).raft!.term;
      }
    };
    timeline.observe(at(0, 'consul-healthy', untold));
    expect(timeline.observe(at(1, 'consul-healthy'))).toEqual([]);
    expect(timeline.observe(at(2, 'consul-healthy', untold))).toEqual([]);
  });

  it('records the restarts of a crash-looping container less and less often', () => {
    const timeline = recorder();
    const restarts = Array.from({ length: 1000 }, (_, count) => {
      const inputs = at(count * 300, 'single', ({ pods: [pod] }) => {
        pod.containers[0].restartCount = count;
      });
      return timeline
        .observe(inputs)
        .filter(({ reason }) => reason === 'ContainerRestarted');
    }).flat();
    expect(restarts).toHaveLength(10);
  });

  it('does not record a lost leader if only its probe failed', () => {
    const timeline = recorder();
    timeline.observe(at(0, 'consul-persistent-healthy'));
    const silent = at(1, 'consul-persistent-healthy', inputs => {
      const { uid } = inputs.pods[0];
      const error = { kind: 'timeout', endpoint: 'GET /', message: 'Slow.' };
      const probe = { kind: 'consul', podUid: uid, at: inputs.now };
      inputs.probes = new Map(inputs.probes).set(uid, {
        ...probe,
        errors: [error],
      });
      inputs.previous = assessApp(at(0, 'consul-persistent-healthy'), 1);
    });
    expect(assessApp(silent, 1).quorum).not.toHaveProperty('leader');
    expect(timeline.observe(silent)).toEqual([]);
    expect(timeline.observe(at(2, 'consul-persistent-healthy'))).toEqual([]);
  });

  it('records nothing from unknown data', () => {
    const blind = (inputs: AppInputs) => {
      for (const item of inputs.freshness) item.state = 'stale';
      Object.assign(inputs, { pods: [], claims: [], nodes: [] });
      inputs.probes = new Map();
    };
    expect(entriesAfter('consul-persistent-healthy', blind)).toEqual([]);
    const timeline = recorder();
    timeline.observe(at(0, 'consul-persistent-healthy', blind));
    timeline.observe(at(1, 'consul-persistent-healthy', blind));
    // The first known state only sets the baseline.
    const [verdict, ...rest] = timeline.observe(
      at(2, 'consul-persistent-healthy'),
    );
    expect(verdict).toMatchObject({ state: 'healthy' });
    expect(rest).toEqual([]);
  });

  it('records a question about the data at once', () => {
    const inputs = at(0, 'web-two-identities');
    const view = assessApp(inputs, 1);
    const { marks } = nextTimeline(new Map(), inputs, view);
    const asked = { state: 'unknown', reason: 'VolumeUnconfirmed' };
    Object.assign(view.verdict, asked);
    expect(nextTimeline(marks, inputs, view).changes).toMatchObject([
      { entry: asked },
    ]);
  });

  it('records an unknown status only if it lasts, and backdates it', () => {
    const timeline = recorder();
    const lose = ({ freshness }: AppInputs) => {
      freshness.find(it => it.resource === 'pods')!.state = 'stale';
    };
    timeline.observe(at(0, 'web-two-identities'));
    expect(timeline.observe(at(10, 'web-two-identities', lose))).toEqual([]);
    expect(timeline.observe(at(20, 'web-two-identities'))).toEqual([]);

    expect(timeline.observe(at(30, 'web-two-identities', lose))).toEqual([]);
    expect(timeline.observe(at(65, 'web-two-identities', lose))).toMatchObject([
      {
        at: '2026-11-22T15:00:30.000Z',
        was: 'healthy',
        state: 'unknown',
      },
    ]);
    const load = ({ freshness }: AppInputs) => {
      freshness.find(it => it.resource === 'nodes')!.state = 'loading';
    };
    expect(timeline.observe(at(65, 'web-two-identities', load))).toEqual([]);
    const slow = inputs => {
      inputs.apiServerSpeed = 'too-slow';
    };
    expect(timeline.observe(at(70, 'web-two-identities', slow))).toMatchObject([
      {
        at: '2026-11-22T15:01:10.000Z',
        was: 'unknown',
        state: 'unknown',
        reason: 'ApiServerSlow',
      },
    ]);
    expect(timeline.observe(at(90, 'web-two-identities'))).toMatchObject([
      { at: '2026-11-22T15:01:30.000Z', was: 'unknown', state: 'healthy' },
    ]);
  });

  it.each([
    ['PodCreated', false],
    ['PodReplaced', true],
  ])(
    'reports %s for a replica without a pod, if it had one: %s',
    (reason, hadPod) => {
      const timeline = recorder();
      timeline.observe(at(0, 'single', it => (it.pods = [])));
      const inputs = at(1, 'single');
      const [from, to] = ['old', inputs.pods[0].uid].map(podUid => ({
        podUid,
        claimUids: {},
      }));
      if (hadPod) inputs.history = [{ ordinal: 0, at: inputs.now, from, to }];
      expect(
        timeline.observe(inputs).filter(it => it.lane === 'identity'),
      ).toMatchObject([{ reason }]);
    },
  );
});
