import { loadFixture } from '../__fixtures__';
import {
  AppInputs,
  AppView,
  dnsNameOf,
  FailureMode,
  PodFacts,
} from '../common';
import { assessApp } from './assessApp';

function web(change: (inputs: AppInputs, pods: PodFacts[]) => void): AppView {
  const inputs = loadFixture('web-two-identities');
  change(inputs, inputs.pods);
  return assessApp(inputs, 1);
}

function before(inputs: AppInputs, seconds: number): string {
  return new Date(Date.parse(inputs.now) - seconds * 1000).toISOString();
}

function notReady(pod: PodFacts, since?: string) {
  const ready = pod.conditions.find(item => item.type === 'Ready')!;
  ready.status = 'False';
  if (since) ready.lastTransitionTime = since;
}

describe('a replica', () => {
  it('stays listed without its pod, with its PVC', () => {
    const { identities, verdict } = web(inputs => {
      inputs.pods = inputs.pods.filter(pod => pod.ordinal === 0);
    });
    expect(identities.map(item => item.name)).toEqual(['web-0', 'web-1']);
    expect(identities[1]).toMatchObject({
      state: 'healing',
      reason: 'PodMissing',
      sentence: 'The pod is missing; the StatefulSet is creating a new one.',
      volumes: [{ name: 'www', claim: { name: 'www-web-1', phase: 'Bound' } }],
    });
    expect(identities[1].pod).toBeUndefined();
    expect(verdict.state).toBe('healing');
  });

  it.each([
    ['an init container while it holds the pod back', 'False', undefined, 7],
    ['an init container that has done its work', 'True', undefined, 0],
    ['a sidecar', 'True', true, 7],
  ] as const)(
    'counts the restarts of %s as kubectl does',
    (_, status, sidecar, restarts) => {
      const { identities } = web((_inputs, [pod]) => {
        pod.conditions.find(it => it.type === 'Initialized')!.status = status;
        const [main] = pod.containers.filter(it => !it.init);
        pod.containers = [
          { ...main, name: 'fill', init: true, sidecar, restartCount: 7 },
          main,
        ];
      });
      expect(identities[0].pod?.restarts).toBe(restarts);
    },
  );

  it('starts at .spec.ordinals.start', () => {
    const { identities } = web(inputs => {
      inputs.statefulSet.startOrdinal = 1;
    });
    expect(identities.map(item => [item.ordinal, item.role])).toEqual([
      [0, 'condemned'],
      [1, 'replica'],
      [2, 'replica'],
    ]);
  });

  function webWithout1(error: string) {
    return web(inputs => {
      inputs.pods = inputs.pods.filter(pod => pod.ordinal === 0);
      inputs.events.push({
        uid: 'e',
        name: 'e',
        resourceVersion: '1',
        involved: { kind: 'StatefulSet', name: 'web' },
        type: 'Warning',
        reason: 'FailedCreate',
        message: `create Pod web-1 in StatefulSet web failed error: ${error}`,
        count: 3,
      });
    });
  }

  it('waits for a PVC that is being deleted', () => {
    const { identities } = webWithout1('pvc data-web-1 is being deleted');
    expect(identities[1]).toMatchObject({
      state: 'healing',
      reason: 'PodMissing',
    });
  });

  it('reports why the controller cannot create its pod', () => {
    const { identities } = webWithout1('exceeded quota');
    expect(identities[1]).toMatchObject({
      state: 'needs-person',
      reason: 'FailedCreate',
      sentence: expect.stringContaining('exceeded quota'),
    });
  });

  it('reports a foreign pod with its name', () => {
    const { identities } = web((inputs, pods) => {
      const owner = { kind: 'ReplicaSet', name: 'web', uid: 'other' };
      inputs.namesakes = [{ ...pods[1], owner }];
      inputs.pods = pods.filter(pod => pod !== pods[1]);
    });
    expect(identities[1]).toMatchObject({
      state: 'needs-person',
      reason: 'NameTaken',
      sentence: expect.stringContaining('ReplicaSet web'),
    });
  });

  it.each<
    [
      string,
      (pod: PodFacts, inputs: AppInputs) => void,
      string,
      string,
      FailureMode,
    ]
  >([
    [
      'keeps crashing',
      pod => {
        notReady(pod);
        Object.assign(pod.containers[1], {
          state: 'waiting',
          reason: 'CrashLoopBackOff',
          restartCount: 7,
          lastTermination: { exitCode: 137 },
        });
      },
      'needs-person',
      'CrashLoopBackOff',
      'CrashLoopBackOff',
    ],
    [
      'has a missing image',
      pod => {
        pod.phase = 'Pending';
        Object.assign(pod.containers[1], {
          state: 'waiting',
          reason: 'ImagePullBackOff',
          message: 'Back-off pulling image "nginx:nope"',
        });
      },
      'needs-person',
      'ImagePullBackOff',
      'ImagePullBackOff',
    ],
    [
      'is being created',
      pod => {
        pod.phase = 'Pending';
        Object.assign(pod.containers[1], {
          state: 'waiting',
          reason: 'ContainerCreating',
        });
      },
      'healing',
      'Starting',
      'Healing',
    ],
    [
      'finds no node, just now',
      (pod, inputs) => {
        pod.phase = 'Pending';
        pod.conditions = [
          {
            type: 'PodScheduled',
            status: 'False',
            reason: 'Unschedulable',
            message: '0/3 nodes are available',
            lastTransitionTime: before(inputs, 5),
          },
        ];
      },
      'healing',
      'Unschedulable',
      'Healing',
    ],
    [
      'finds no node for two minutes',
      (pod, inputs) => {
        pod.phase = 'Pending';
        pod.conditions = [
          {
            type: 'PodScheduled',
            status: 'False',
            reason: 'Unschedulable',
            message: '0/3 nodes are available',
            lastTransitionTime: before(inputs, 120),
          },
        ];
      },
      'needs-person',
      'Unschedulable',
      'Unschedulable',
    ],
    [
      'is not ready yet',
      (pod, inputs) => notReady(pod, before(inputs, 20)),
      'healing',
      'NotReady',
      'Healing',
    ],
    [
      'is not ready for long',
      (pod, inputs) => notReady(pod, before(inputs, 1200)),
      'needs-person',
      'NotReady',
      'NotReady',
    ],
    [
      'was evicted',
      pod => {
        pod.phase = 'Failed';
        pod.reason = 'Evicted';
      },
      'healing',
      'Evicted',
      'Healing',
    ],
    [
      'is terminating',
      (pod, inputs) => {
        pod.deletionTimestamp = inputs.now;
      },
      'healing',
      'Terminating',
      'Healing',
    ],
    [
      'may still run on a node that does not answer',
      (pod, inputs) => {
        inputs.nodes.find(node => node.name === pod.nodeName)!.ready =
          'Unknown';
      },
      'unknown',
      'NodeLost',
      'NodeLost',
    ],
    [
      'is stuck on a node that does not answer',
      (pod, inputs) => {
        inputs.nodes.find(node => node.name === pod.nodeName)!.ready =
          'Unknown';
        pod.deletionTimestamp = before(inputs, 300);
      },
      'needs-person',
      'StuckOnLostNode',
      'TerminatingStuck',
    ],
    [
      'was scaled down and does not terminate',
      (pod, inputs) => {
        inputs.statefulSet.replicas = 1;
        pod.deletionTimestamp = before(inputs, 300);
      },
      'needs-person',
      'TerminatingStuck',
      'TerminatingStuck',
    ],
    [
      'has a phase that Kubernetes does not know',
      pod => {
        pod.phase = 'Unknown';
      },
      'unknown',
      'PhaseUnknown',
      'NodeLost',
    ],
  ])('whose pod %s', (_, change, state, reason, mode) => {
    const view = web((inputs, pods) => change(pods[1], inputs));
    expect(view.identities[1]).toMatchObject({ state, reason });
    expect(view.verdict).toMatchObject({
      state,
      reason: mode,
      next: { sentence: expect.stringMatching(/\.$/) },
    });
    expect(view.identities[0].state).toBe('healthy');
  });

  it.each([
    [503, 'needs-person', 'PageFails'],
    [403, 'needs-person', 'EmptyVolume'],
    [401, 'healthy', 'Healthy'],
    [200, 'healthy', 'Healthy'],
    [undefined, 'unknown', 'PageUnknown'],
  ])('that answers %s is %s', (status, state, reason) => {
    const view = web((inputs, pods) => {
      const probe = inputs.probes.get(pods[1].uid)!;
      if (probe.kind === 'web') probe.status = status;
    });
    expect(view.identities[1]).toMatchObject({ state, reason });
  });

  it.each([403, 404])('names file permissions only for 403: %s', status => {
    const { sentence } = web((inputs, pods) => {
      Object.assign(inputs.probes.get(pods[1].uid)!, { status });
    }).verdict;
    expect(sentence.includes('permissions')).toBe(status === 403);
    expect(sentence).toContain('may still be empty');
  });

  it('compares what it serves with its siblings', () => {
    expect(
      assessApp(loadFixture('web-same-page'), 1).identities.map(
        item => item.page,
      ),
    ).toEqual([
      expect.objectContaining({ sibling: 'same', sameAs: [1] }),
      expect.objectContaining({ sibling: 'same', sameAs: [0] }),
    ]);
    const alone = web(inputs => {
      inputs.pods = inputs.pods.slice(0, 1);
      inputs.statefulSet.replicas = 1;
    });
    expect(alone.identities[0].page?.sibling).toBeUndefined();
  });

  it('reports the node, age, restarts and revision of its pod', () => {
    const { identities } = web((_, pods) => {
      pods[0].containers[1].restartCount = 4;
    });
    expect(identities[0]).toMatchObject({
      place: { node: 'node-1', zone: 'zone-1', nodeReady: 'True' },
      pod: {
        ready: true,
        restarts: 4,
        revision: 'only',
        containers: ['nginx'],
        createdAt: expect.any(String),
      },
    });
  });
});

describe('the DNS name of a replica', () => {
  it.each<[string, (inputs: AppInputs) => void, string, string | undefined]>([
    ['resolves', () => {}, 'yes', undefined],
    [
      'needs the Service',
      inputs => delete inputs.service,
      'no',
      'There is no Service web.',
    ],
    [
      'needs a Service that selects the pods',
      inputs => {
        inputs.service!.selector = { app: 'other' };
      },
      'no',
      'Service web does not select the pods.',
    ],
    [
      'needs a ready endpoint',
      inputs => {
        inputs.endpointSlices[0].endpoints[0].ready = false;
      },
      'no',
      'Its pod is not ready.',
    ],
    [
      'needs none where the Service publishes all',
      inputs => {
        inputs.endpointSlices[0].endpoints[0].ready = false;
        inputs.service!.publishNotReadyAddresses = true;
      },
      'yes',
      undefined,
    ],
    [
      'needs an endpoint at all',
      inputs => {
        inputs.endpointSlices = [];
      },
      'no',
      'The Service has no endpoint for the pod.',
    ],
    [
      'resolves without EndpointSlices if the Service is not headless',
      inputs => {
        inputs.service!.headless = false;
        inputs.endpointSlices = [];
      },
      'yes',
      undefined,
    ],
    [
      'needs a ready pod if the Service is not headless',
      inputs => {
        inputs.service!.headless = false;
        for (const pod of inputs.pods) pod.conditions = [];
      },
      'no',
      'Its pod is not ready.',
    ],
    [
      'is not known without Services',
      inputs => {
        inputs.freshness.find(item => item.resource === 'services')!.state =
          'forbidden';
      },
      'unknown',
      'Unknown: permission denied: cannot list services.',
    ],
  ])('%s', (_, change, resolvable, why) => {
    const view = web(inputs => {
      inputs.endpointSlices[0].endpoints.sort((a, b) =>
        a.hostname! < b.hostname! ? -1 : 1,
      );
      change(inputs);
    });
    const [identity] = view.identities;
    expect(dnsNameOf(view, identity)).toBe('web-0.web.common-fixtures.svc');
    expect(identity.dns).toEqual({
      resolvable,
      ...(why && { why }),
    });
  });
});
