import { loadFixture } from '../../../__fixtures__';
import {
  annotated,
  chartApp,
  NO_PROBE,
  ON_DELETE,
  PEERS,
} from '../../../__testUtils__/chartApp';
import { patroniApp } from '../../../__testUtils__/patroniApp';
import { readRecording } from '../../../__testUtils__/readRecording';
import { AppInputs, ConsulProbe } from '../../../common';

/** What is true of an app, stated independently of the code under test. */
export interface Truth {
  /** Whether the replicas vote, and each has all of the data. */
  isReplicated: boolean;
  /** Whether a server leaves Raft when its pod is deleted. */
  leaves: boolean;
  /** Whether the data is deleted with the pod. */
  isEphemeral: boolean;
  /** Whether the replicas vote, although the plugin cannot query them. */
  needsMajority?: boolean;
  /** Whether a pod counts as ready before it serves. */
  isUnpaced?: boolean;
  /** The ordinal of the only replica that takes writes. */
  primary?: number;
  down: number[];
  /** Voters that lack the latest writes. */
  lagging: number[];
  terminatingClaims: number[];
  /** The `minAvailable` of its PodDisruptionBudget. */
  minAvailable: number;
  canStart: boolean;
  /** Whether an empty server forms a cluster of its own. */
  bootstrapsAlone: boolean;
}

export interface GeneratedApp {
  inputs: AppInputs;
  truth: Truth;
}

function app(inputs: AppInputs, truth: Partial<Truth>): GeneratedApp {
  return {
    inputs: { ...inputs, disruptionBudgets: [] },
    truth: {
      isReplicated: false,
      leaves: false,
      isEphemeral: false,
      down: [],
      lagging: [],
      terminatingClaims: [],
      minAvailable: 0,
      canStart: true,
      bootstrapsAlone: false,
      ...truth,
    },
  };
}

/** Healthy apps. Each call returns a new copy. */
export const APPS = {
  'Consul on PVCs': () =>
    app(loadFixture('consul-persistent-healthy'), {
      isReplicated: true,
      leaves: true,
    }),
  'Consul without volumes': () =>
    app(loadFixture('consul-no-volume'), {
      isReplicated: true,
      leaves: true,
      isEphemeral: true,
    }),
  'one Consul server': () =>
    app(readRecording('bootstrap-one'), {
      isReplicated: true,
      bootstrapsAlone: true,
    }),
  'nginx on PVCs': () => app(loadFixture('web-two-identities'), {}),
  'nginx on an emptyDir': () =>
    app(readRecording('git-pages'), { isEphemeral: true }),
  'another app': () => app(readRecording('budget-unmet'), {}),
  'a PVC and scratch space': () =>
    app(chartApp({ replicas: 2, emptyDirs: { tmp: '/tmp' } }), {}),
  'a PVC that is annotated as scratch space': () =>
    app(
      chartApp({ replicas: 2, metadata: annotated('data-volumes', 'none') }),
      {},
    ),
  'data on an emptyDir': () =>
    app(chartApp({ claims: {}, emptyDirs: { work: '/work' } }), {
      isEphemeral: true,
    }),
  'a peer list': () =>
    app(chartApp({ replicas: 3, env: PEERS, emptyDirs: { tmp: '/tmp' } }), {
      needsMajority: true,
    }),
  'a quorum under OnDelete': () =>
    app(chartApp({ replicas: 3, image: 'hashicorp/vault', spec: ON_DELETE }), {
      needsMajority: true,
    }),
  Patroni: () => app(patroniApp(), { primary: 0 }),
  'no readiness probe': () =>
    app(chartApp({ replicas: 3, container: NO_PROBE }), { isUnpaced: true }),
};

function changeProbes(
  inputs: AppInputs,
  change: (probe: ConsulProbe) => void,
): void {
  for (const probe of inputs.probes.values()) {
    if (probe.kind === 'consul') change(probe);
  }
}

function nodeIdOf({ pods, probes }: AppInputs, ordinal: number) {
  const probe = probes.get(pods[ordinal].uid);
  return probe?.kind === 'consul' ? probe.nodeId : undefined;
}

function markUnhealthy(inputs: AppInputs, nodeId: string | undefined): void {
  changeProbes(inputs, ({ autopilot }) => {
    const server = autopilot?.servers.find(it => it.nodeId === nodeId);
    if (server) server.healthy = false;
  });
}

/** Each changes the inputs and the truth alike. In every app, replica 0 is the leader. */
export const HAZARDS = {
  crash({ inputs, truth }: GeneratedApp, ordinal: number) {
    const pod = inputs.pods[ordinal];
    const nodeId = nodeIdOf(inputs, ordinal);
    markUnhealthy(inputs, nodeId);
    changeProbes(inputs, ({ members }) => {
      const member = members?.find(it => it.nodeId === nodeId);
      if (member) member.status = 'failed';
    });
    inputs.probes = new Map(
      [...inputs.probes].filter(([id]) => id !== pod.uid),
    );
    pod.conditions = [{ type: 'Ready', status: 'False' }];
    for (const container of pod.containers.filter(({ init }) => !init)) {
      container.ready = false;
      container.state = 'waiting';
      container.reason = 'CrashLoopBackOff';
    }
    truth.down.push(ordinal);
  },
  lag({ inputs, truth }: GeneratedApp, ordinal: number) {
    if (ordinal === 0) return;
    markUnhealthy(inputs, nodeIdOf(inputs, ordinal));
    truth.lagging.push(ordinal);
    const { patroni } = inputs.pods[ordinal];
    if (patroni) patroni.isStreaming = false;
  },
  deleteClaim({ inputs, truth }: GeneratedApp, ordinal: number) {
    const claim = inputs.claims.find(it => it.name.endsWith(`-${ordinal}`));
    if (!claim) return;
    claim.deletionTimestamp = inputs.now;
    truth.terminatingClaims.push(ordinal);
  },
  retentionDeletes({ inputs }: GeneratedApp) {
    inputs.statefulSet.claimRetention.whenScaled = 'Delete';
  },
  requireAllPods({ inputs, truth }: GeneratedApp) {
    const { templateLabels, namespace, replicas } = inputs.statefulSet;
    inputs.disruptionBudgets = [
      {
        uid: 'budget',
        name: 'budget',
        namespace,
        resourceVersion: '1',
        matchLabels: templateLabels,
        minAvailable: String(replicas),
        disruptionsAllowed: 0,
      },
    ];
    truth.minAvailable = replicas;
  },
  deleteConfigMap({ inputs, truth }: GeneratedApp) {
    inputs.podStart = {
      revision: inputs.statefulSet.status.updateRevision!,
      objects: [
        {
          kind: 'ConfigMap',
          name: 'settings',
          isInEnvironment: false,
          state: 'missing',
        },
      ],
    };
    truth.canStart = false;
  },
};
