import { AppInputs, ConsulTraits, DetectedApp } from '../../../../common';
import {
  hideServer,
  onEmptyDir,
  quorumLostInputs,
  withoutServer,
  withProbe,
} from '../../../__testUtils__';
import { mixedSurvivors } from '../../../__testUtils__/mixedSurvivors';
import { planRepair } from '../../../plan/planRepair';
import { canFormAgainGuard } from './canFormAgain';

const inputs = quorumLostInputs();
const { statefulSet, nodes } = inputs;

const TRAITS: ConsulTraits = {
  unread: [],
  container: 0,
  leavesOnTerminate: false,
  env: { token: 'no', httpsAddress: 'no' },
  joins: [],
  leaderProbes: [],
};

function withApp(change: Partial<DetectedApp>): AppInputs {
  const app = { ...statefulSet.app, ...change };
  return { ...inputs, statefulSet: { ...statefulSet, app } };
}

/**
 * ACLs were enabled in the template, and only the servers started since have
 * them.
 */
function halfWithAcl(): AppInputs {
  const open = withApp({ consul: { ...TRAITS, unread: ['/consul/config'] } });
  const lost = withProbe(open, 0, probe => ({
    ...probe,
    config: { acl: false },
  }));
  return [1, 2].reduce(hideServer, lost);
}

/** The manifest shows no ACLs; only the running server reports them. */
function withAclsByEnvFrom(): AppInputs {
  const app = withApp({ consul: { ...TRAITS, acl: false } });
  return withProbe(app, 0, probe => ({ ...probe, config: { acl: true } }));
}

/**
 * A changed template with `OnDelete`. Pods with these ordinals already have it.
 */
function changedOnDelete(...ordinals: number[]): AppInputs {
  const revision = 'consul-next';
  const status = { ...statefulSet.status, updateRevision: revision };
  return {
    ...inputs,
    statefulSet: { ...statefulSet, updateStrategy: 'OnDelete', status },
    pods: inputs.pods.map(pod =>
      ordinals.includes(pod.ordinal!) ? { ...pod, revision } : pod,
    ),
  };
}

describe('canFormAgain', () => {
  it.each<[string, AppInputs, RegExp]>([
    [
      'has fewer servers than a new cluster waits for',
      withApp({ bootstrapExpect: 5 }),
      /bootstrap-expect is 5/,
    ],
    [
      'has an unschedulable node',
      {
        ...inputs,
        nodes: nodes.map(node =>
          node.name === 'node-1' ? { ...node, unschedulable: true } : node,
        ),
      },
      /New pods cannot be scheduled on node-1/,
    ],
    [
      'has ACLs and no snapshotToken',
      { ...withAclsByEnvFrom(), hasSnapshotToken: false },
      /^ACLs are enabled.* Set that token as snapshotToken/,
    ],
    [
      'is one of several datacenters',
      withProbe(inputs, 0, probe => ({ ...probe, isFederated: true })),
      /federated with other datacenters/,
    ],
    [
      'may have ACLs',
      withApp({ consul: { ...TRAITS, unread: ['/consul/config'] } }),
      /unknown whether ACLs are enabled, because .* the plugin does not read/,
    ],
    [
      'has ACLs on its new servers only',
      halfWithAcl(),
      /^ACLs are enabled for new pods/,
    ],
    [
      'has a changed template that no pod has run yet',
      changedOnDelete(),
      /^consul-0, consul-1 and consul-2 would be recreated from a different pod template/,
    ],
    [
      'has a first pod that would wait for a leader',
      withApp({ consul: { ...TRAITS, readyBy: '/v1/health' } }),
      /the first pod would never become ready/,
    ],
  ])(
    'refuses a rebuild, but not a restart in place, if the cluster %s',
    (_, lost, words) => {
      const plan = planRepair(lost)!;
      expect(plan).toMatchObject({ refusedBy: 'CanFormAgain', steps: [] });
      const found = plan.guards.find(it => it.guard === 'CanFormAgain')!;
      expect(found.sentence).toMatch(words);
      expect(found.command).toMatch(/^kubectl /);
      expect(planRepair(onEmptyDir(lost))!.refusedBy).toBeUndefined();
    },
  );

  it('rebuilds an HTTPS-only cluster through the HTTPS port', () => {
    const { refusedBy, steps } = planRepair(
      withApp({
        endpoint: { container: 'consul', scheme: 'https', port: 8501 },
      }),
    )!;
    expect(refusedBy).toBeUndefined();
    const restore = steps.find(it => it.action?.type === 'restore-snapshot')!;
    expect(restore.commands[0]).toContain('https://127.0.0.1:8501');
  });

  it('rebuilds with ACLs and a snapshotToken, and waits while that is unknown', () => {
    const acls = withAclsByEnvFrom();
    const { refusedBy, steps } = planRepair({
      ...acls,
      hasSnapshotToken: true,
    })!;
    expect(refusedBy).toBeUndefined();
    const restore = steps.find(it => it.action?.type === 'restore-snapshot')!;
    expect(restore.commands[0]).toMatch(/^{ echo "\$CONSUL_HTTP_TOKEN"; cat /);
    expect(planRepair(acls)!.guards.at(-1)).toMatchObject({
      guard: 'CanFormAgain',
      outcome: 'unknown',
    });
  });

  it('shows why Kubernetes cannot create a pod', () => {
    const message =
      'create Pod consul-2 in StatefulSet consul failed error: exceeded quota';
    const event = {
      ...{ uid: 'e', name: 'e', resourceVersion: '1', count: 3, message },
      involved: { kind: 'StatefulSet', name: 'consul' },
      ...{ type: 'Warning', reason: 'FailedCreate' },
    };
    const { guards } = planRepair({
      ...withoutServer(inputs, 2),
      pods: inputs.pods.filter(({ ordinal }) => ordinal !== 2),
      events: [...inputs.events, event],
    })!;
    const found = guards.find(({ guard }) => guard === 'CanFormAgain')!;
    expect(found.sentence).toMatch(/^1 of 3 servers is not running\./);
    expect(found.evidence.at(-1)).toMatchObject({ value: message });
  });

  it('accepts a changed template that responding servers already run', () => {
    expect(planRepair(changedOnDelete(1, 2))!.refusedBy).toBeUndefined();
  });
});

it('pauses rollouts before it asks for another pod template', () => {
  const scaled = quorumLostInputs();
  scaled.statefulSet.app.bootstrapExpect = 5;
  expect(planRepair(scaled)!.guards.at(-1)).toMatchObject({
    sentence: expect.stringMatching(
      /Do not change the pod template yet.* never consul-0/,
    ),
    command: expect.stringContaining('"type":"OnDelete"'),
  });
});

it('checks that a new cluster can form if only one of two survivors keeps its data in a restart', () => {
  expect(canFormAgainGuard.check(mixedSurvivors())).toBeDefined();
});
