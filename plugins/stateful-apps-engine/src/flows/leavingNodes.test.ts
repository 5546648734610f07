import { loadFixture } from '../__fixtures__';
import { chartApp, refusalOf } from '../__testUtils__/chartApp';
import { onDriver, unscheduled } from '../__testUtils__/onDriver';
import { STORAGE_DRIVERS } from '../__testUtils__/storageDrivers';
import { makePending, NO_ROOM, report } from '../__testUtils__/waits';
import { projectObject } from '../common';
import { forecast } from '../forecast/forecast';
import { onEmptyDir, quorumLostInputs } from '../operations/__testUtils__';
import { planRepair } from '../operations/plan/planRepair';
import { assessApp } from '../status/assessApp';

const taint = key => ({ taints: [{ key, effect: 'NoSchedule' }] });
const KARPENTER = taint('karpenter.sh/disrupted');
const AUTOSCALER = taint('ToBeDeletedByClusterAutoscaler');
const REMOVALS = [
  KARPENTER,
  AUTOSCALER,
  { ...AUTOSCALER, unschedulable: true },
  { ...KARPENTER, unschedulable: true },
  { deletionTimestamp: '2026-11-22T09:00:00Z' },
  taint('karpenter.sh/disruption'),
  taint('cloud.google.com/impending-node-termination'),
];

/** Changes a pod, and its node. */
function under(app, node, pod = {}, ordinal = 0) {
  const { nodeName } = app.pods[ordinal];
  return {
    ...app,
    nodes: app.nodes.map(it =>
      it.name === nodeName ? { ...it, ...node } : it,
    ),
    pods: app.pods.map((it, i) => (i === ordinal ? { ...it, ...pod } : it)),
  };
}

const statusOf = app => assessApp(app, 1).verdict;
const ANNOTATED = { isDoNotDisrupt: true };

describe.each([
  ['in the container', quorumLostInputs()],
  ['on an emptyDir', onEmptyDir(quorumLostInputs())],
])('the only survivor, with its data %s', (_, lost) => {
  const node = lost.pods[0].nodeName;

  it.each(REMOVALS)(
    'is saved instead of repaired on a node with %j',
    signal => {
      const app = under(lost, signal);
      const { refusedBy, guards } = planRepair(app);
      expect(refusedBy).toBe('NobodyElseActs');
      expect(guards.find(it => it.guard === refusedBy).command).toContain(
        planRepair(lost).steps[0].commands[0],
      );
      const verdict = statusOf(app);
      expect(verdict.sentence).toMatch(
        new RegExp(`^${node} is being .*has the only copy .*Save the data now`),
      );
      expect(JSON.stringify([guards, verdict])).not.toMatch(/uncordon/i);
    },
  );

  it("is repaired at a required risk with Karpenter's annotation", () => {
    expect(statusOf(under(lost, KARPENTER)).next.command).toMatch(
      /annotate --overwrite pod consul-0 '?karpenter.sh\/do-not-disrupt=true/,
    );
    const plan = planRepair(under(lost, KARPENTER, ANNOTATED));
    expect(plan.refusedBy).toBeUndefined();
    expect(plan.risks).toMatchObject([
      { code: 'NodeBeingRemoved', isRequired: true },
    ]);
  });

  it.each([
    AUTOSCALER,
    { unschedulable: true },
    { ...KARPENTER, unschedulable: true },
  ])('is not protected by that annotation from %j', signal => {
    expect(planRepair(under(lost, signal, ANNOTATED)).refusedBy).toBe(
      'NobodyElseActs',
    );
  });

  it.each([
    [{ operator: 'Exists' }, false],
    [{ operator: 'Exists', key: 'karpenter.sh/disrupted' }, false],
    [{ operator: 'Exists', effect: 'NoExecute' }, true],
  ])('that tolerates %j can delay Karpenter: %s', (toleration, canDelay) => {
    const pod = { tolerations: [toleration] };
    const app = under(lost, KARPENTER, pod);
    for (const advice of [statusOf(app), planRepair(app).guards])
      expect(JSON.stringify(advice).includes('do-not-disrupt')).toBe(canDelay);
    expect(
      planRepair(under(lost, KARPENTER, { ...pod, ...ANNOTATED })).refusedBy,
    ).toBe(canDelay ? undefined : 'NobodyElseActs');
  });

  it('is repaired on a node that is only a candidate for removal', () => {
    const key = 'DeletionCandidateOfClusterAutoscaler';
    const app = under(lost, { taints: [{ key, effect: 'PreferNoSchedule' }] });
    expect(planRepair(app).refusedBy).toBeUndefined();
    expect(statusOf(app)).toEqual(statusOf(lost));
  });
});

it.each([
  ['true', /do-not-disrupt\./],
  ['1h30m', /do-not-disrupt, before 2026-11-22T10:30:00Z/],
  ['30m', /^(?!.*Karpenter)/],
  ['1d', /^(?!.*Karpenter)/],
])('forecasts a drain with do-not-disrupt: %s', (value, sentence) => {
  const { isDoNotDisrupt, doNotDisruptUntil } = projectObject('pods', {
    metadata: {
      name: 'db-0',
      namespace: 'course',
      uid: 'a',
      annotations: { 'karpenter.sh/do-not-disrupt': value },
    },
    spec: {},
    status: { startTime: '2026-11-22T09:00:00Z' },
  });
  const app = under(chartApp(), {}, { isDoNotDisrupt, doNotDisruptUntil });
  expect(
    forecast(app, { type: 'drain-node', node: 'node-0' }).sentence,
  ).toMatch(sentence);
});

it('does not rebuild while the node of an empty server is being removed', () => {
  const app = under(quorumLostInputs(), AUTOSCALER, {}, 1);
  expect(planRepair(app).refusedBy).toBe('CanFormAgain');
  expect(statusOf(app).sentence).toMatch(/^Quorum lost/);
});

describe('a healthy app on a node that is being removed', () => {
  it('is warned if its only copy is on a local volume', () => {
    expect(statusOf(under(chartApp(), KARPENTER))).toMatchObject({
      state: 'healthy',
      sentence: expect.stringMatching(/^node-0 is being removed by Karpenter/),
    });
  });

  it.each([5, 200])('is still warned %i s after the eviction', seconds => {
    const app = under(chartApp(), KARPENTER);
    report(app, makePending(app, 0, seconds, NO_ROOM), 'Nominated', '', 1);
    for (const pods of [app.pods, []]) {
      const { sentence } = statusOf({ ...app, pods });
      expect(sentence).toMatch(
        /^node-0 is being removed .* only copy .* in db-0. Save the data now, from/,
      );
      expect(sentence).not.toContain('annotate');
    }
  });

  it.each([
    ['a network disk', onDriver(STORAGE_DRIVERS[0])],
    ['other servers', loadFixture('consul-persistent-healthy')],
  ])('is not warned if it has %s', (_, app) => {
    expect(statusOf(under(app, KARPENTER))).toEqual(statusOf(app));
  });
});

it('does not advise to uncordon a node that is being removed', () => {
  const app = under(onDriver(STORAGE_DRIVERS[0]), {
    ...AUTOSCALER,
    unschedulable: true,
  });
  const plan = planRepair(app, { repair: 'restart-pod', ordinal: 0 });
  expect(refusalOf(plan)).toContain('is being removed');
  const drain = { type: 'drain-node', node: 'node-1' };
  expect(forecast(app, drain).sentence).toContain('is being removed');
  expect(unscheduled(app).next.sentence).toMatch(
    /^Add a node in the volume's zone/,
  );
});
