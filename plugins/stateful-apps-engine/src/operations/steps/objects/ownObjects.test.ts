import { loadFixture } from '../../../__fixtures__/loadFixture';
import {
  LABEL_MANAGED_BY,
  MANAGED_BY,
  projectObject,
  projectPeerSelectors,
} from '../../../common';
import { quorumLostInputs } from '../../__testUtils__/quorumLostInputs';
import { withSnapshots } from '../../__testUtils__/withSnapshots';
import { planRepair } from '../../plan/planRepair';
import { podOfAction } from './scratchPods';

const TEAM = { 'example.com/team': 'shop' };

describe('a rescue pod', () => {
  let inputs;
  beforeEach(() => {
    inputs = quorumLostInputs();
    Object.assign(inputs.statefulSet.templateLabels, TEAM, { tier: 'data' });
  });
  const step = () =>
    planRepair(inputs).steps.find(it => it.action.type === 'prove-copy');
  const pod = like => podOfAction(inputs, step().action, { id: 'run', like });

  it("has the app's labels, a probe and an owner, also in the printed command", () => {
    inputs.defaultMetadata = {
      labels: { 'example.com/team': 'other', cost: 'it' },
      annotations: { contact: 'desk' },
    };
    const { metadata, spec } = pod();
    expect(metadata).toMatchObject({
      labels: { ...TEAM, tier: 'data', cost: 'it', app: 'consul-auxiliary' },
      annotations: { contact: 'desk' },
    });
    expect(metadata.ownerReferences).toEqual([
      {
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        name: 'consul',
        uid: inputs.statefulSet.uid,
      },
    ]);
    expect(spec.containers[0].livenessProbe).toBeDefined();
    for (const text of ['example.com/team', 'livenessProbe', 'ownerReferences'])
      expect(step().commands.join()).toContain(text);
  });

  it('limits the size of each emptyDir', () => {
    expect(pod().spec.volumes).toEqual([
      { name: 'data', emptyDir: { sizeLimit: '64Gi' } },
      { name: 'tmp', emptyDir: { sizeLimit: '64Gi' } },
    ]);
  });

  const selector = { ...TEAM, tier: 'data' };
  const bySpec = spec => () => {
    inputs.statefulSet.peerSelectors = projectPeerSelectors(spec, selector);
  };
  it.each([
    [
      'a Service',
      () => (inputs.services = [{ ...inputs.service, name: 'all', selector }]),
    ],
    [
      'a PDB',
      () =>
        inputs.disruptionBudgets.push({
          name: 'all',
          matchLabels: selector,
          matchExpressions: [],
        }),
    ],
    [
      'anti-affinity',
      bySpec({
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { labelSelector: { matchLabels: selector } },
            ],
          },
        },
      }),
    ],
    [
      'retry-join',
      bySpec({
        containers: [
          {
            name: 'consul',
            args: ['-retry-join=provider=k8s label_selector="tier=data"'],
          },
        ],
      }),
    ],
    [
      'Patroni',
      bySpec({
        containers: [
          {
            name: 'db',
            env: [{ name: 'PATRONI_KUBERNETES_SCOPE_LABEL', value: 'tier' }],
          },
        ],
      }),
    ],
  ])('is not selected by %s, and keeps its team', (_, select) => {
    select();
    expect(pod().metadata.labels).toMatchObject({
      ...TEAM,
      tier: 'data-auxiliary',
    });
  });

  it.each([
    'azure.workload.identity/use',
    'kustomize.toolkit.fluxcd.io/name',
    'example.com/policy-exempt',
    'velero.io/backup-name',
  ])('does not get the label %s', key => {
    inputs.statefulSet.templateLabels[key] = 'true';
    expect(pod().metadata.labels).not.toHaveProperty([key]);
  });

  it('gets settings, but no access', () => {
    const resources = { limits: { memory: '1Gi' } };
    const { spec } = pod({
      priorityClassName: 'high',
      serviceAccountName: 'private',
      volumes: [{ name: 'private', secret: {} }],
      containers: [
        { name: 'a-sidecar' },
        { name: 'consul', resources, env: [{ name: 'private' }] },
      ],
    });
    expect(spec).toMatchObject({
      priorityClassName: 'high',
      automountServiceAccountToken: false,
      containers: [{ resources }],
    });
    expect(JSON.stringify(spec)).not.toContain('private');
  });
});

describe('a restore', () => {
  let inputs;
  beforeEach(() => {
    inputs = {
      ...withSnapshots(loadFixture('web-two-identities')),
      claimUsers: [],
    };
  });
  const plan = () =>
    planRepair(inputs, {
      repair: 'restore-volumes',
      snapshot: 'first',
      ordinal: 0,
    });
  const swap = () => plan().steps[0].action.swaps[0];

  it("gives its PVCs the app's labels, and no owner or tracking label", () => {
    const instance = 'app.kubernetes.io/instance';
    Object.assign(inputs.claims[0].labels, TEAM, { [instance]: 'web' });
    for (const metadata of [swap().staging.metadata, swap().keptMetadata]) {
      expect(metadata.labels).toMatchObject({
        ...TEAM,
        [instance]: 'web-auxiliary',
      });
      expect(metadata.ownerReferences).toBeUndefined();
    }
  });

  it("keeps Argo CD from pruning a created app's replaced volume", () => {
    inputs.claims[0].labels[LABEL_MANAGED_BY] = MANAGED_BY;
    expect(
      swap().keptMetadata.annotations['argocd.argoproj.io/sync-options'],
    ).toContain('Prune=false');
  });

  it('copies annotations, and names the Secret that the StorageClass derives', () => {
    const annotations = {
      'example.com/keys': 'vault',
      'argocd.argoproj.io/tracking-id': 'shop',
    };
    const metadata = { name: 'any', uid: 'any', namespace: 'any', annotations };
    inputs.claims[0].copiedAnnotations = projectObject(
      'persistentvolumeclaims',
      { metadata },
    ).copiedAnnotations;
    const parameters = {
      'csi.storage.k8s.io/node-stage-secret-name': `\${pvc.name}-\${pvc.annotations['example.com/keys']}`,
      'csi.storage.k8s.io/node-stage-secret-namespace': 'keys',
    };
    for (const each of inputs.storageClasses)
      each.claimSecrets = projectObject('storageclasses', {
        metadata,
        parameters,
      }).claimSecrets;
    expect(JSON.stringify(swap().staging)).not.toContain('tracking-id');
    expect(plan().notes.join()).toContain(`Secret keys/${swap().source}-vault`);
  });

  it('avoids running replicas without naming their hosts, for Karpenter', () => {
    const topologyKey = 'kubernetes.io/hostname';
    for (const node of inputs.nodes) node.labels = { [topologyKey]: node.name };
    Object.assign(inputs.statefulSet, {
      separation: {
        rules: [{ by: 'podAntiAffinity', required: true, topologyKey }],
        requiredTerms: 1,
      },
      scheduling: {
        antiAffinityTerms: [
          { topologyKey, labelSelector: { matchLabels: TEAM } },
        ],
      },
    });
    const { nodeAffinity, podAntiAffinity } = swap().stagingPod.spec.affinity;
    expect(
      nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution,
    ).toBeUndefined();
    expect(JSON.stringify(podAntiAffinity)).toContain('example.com/team');
  });
});
