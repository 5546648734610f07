import { ConfigReader } from '@backstage/config';
import {
  planRepair,
  whyNoConsent,
  whyNotAdmitted,
} from '@stateful-apps/engine/operations';
import { loadFixture, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { FakeAdmission } from '../__testUtils__/FakeAdmission';
import { ManualClock } from '../__testUtils__/ManualClock';
import { readRepairSettings } from '../lib/repairSettings';
import { planIdOf } from './admission';
import { DryRunner } from './DryRunner';

const WEB = 'web-two-identities';
const RESTART = { repair: 'restart-pod', ordinal: 1 };
const NEW_POD = /create pods \S+-\d/;
const RISK = { code: 'WriteMayBeRejected', isRequired: true };

const { senderOnlyPolicies } = readRepairSettings(
  new ConfigReader({
    permission: { enabled: true },
    statefulApps: {
      senderOnlyPolicies: ['named', 'named.example.com'],
      repair: { enabled: true, backupKey: 'k'.repeat(32) },
    },
  }),
  { isDatabaseTemporary: false },
);

function open(fixture, request) {
  const inputs =
    fixture === 'outage' ? quorumLostInputs() : loadFixture(fixture);
  Object.assign(inputs, {
    claimUsers: [],
    storage: { claims: [], available: [] },
  });
  const cluster = new FakeAdmission(inputs);
  const clock = new ManualClock(inputs.now);
  const runner = new DryRunner(cluster, clock, senderOnlyPolicies);
  return {
    inputs,
    cluster,
    plan: () => runner.addTo(planRepair(inputs, request), inputs, true),
    recheck: async (approved, steps = approved.steps) =>
      whyNotAdmitted(approved, 0, inputs, await runner.ask(inputs, { steps })),
  };
}

const refusalOf = ({ guards }) =>
  guards.find(it => it.outcome !== 'pass')?.sentence;

describe("a policy's rejection of a controller's write", () => {
  it.each([
    'Bare pods are not permitted. Use a Deployment or a StatefulSet.',
    "The container is privileged. Requested by user: 'system:serviceaccount:a:b'.",
    'Only controllers may create pods.',
    'The label team is required.',
    'You cannot create resources here.',
    'The scanner failed calling webhook "a".',
    'exceeded quota: a, requested: pods=1, used: pods=3, limited: pods=3',
    `See ValidatingAdmissionPolicy 'named' and webhook "named.example.com".`,
  ])('is a required risk, although it says “%s”', async text => {
    const { cluster, plan, recheck } = open(WEB, RESTART);
    cluster.deny(NEW_POD, text);
    const found = await plan();
    expect(found.refusedBy).toBeUndefined();
    expect(found.risks).toMatchObject([
      { ...RISK, sentence: expect.stringContaining(text) },
    ]);
    for (const guard of ['CanStart', 'Admitted'])
      expect(found.guards.map(it => it.guard)).not.toContain(guard);
    expect(whyNoConsent('web', found, { name: 'web' })).toContain(RISK.code);
    expect(await recheck(found)).toBeUndefined();
  });

  it.each([
    [/create persistentvolumeclaims/, { repair: 'scale', replicas: 3 }],
    [/delete pods/, { repair: 'restart' }],
  ])('is a risk for %s too', async (rule, request) => {
    const { cluster, plan } = open(WEB, request);
    cluster.deny(rule);
    expect((await plan()).risks).toContainEqual(expect.objectContaining(RISK));
  });

  it('is no risk if the pod is down already', async () => {
    const { cluster, inputs, plan } = open(WEB, RESTART);
    inputs.pods[1].conditions = [];
    cluster.deny(NEW_POD);
    const { refusedBy, risks, notChecked } = await plan();
    expect([refusedBy, risks]).toEqual([undefined, undefined]);
    expect(notChecked.join()).toContain('No working pod is stopped');
  });

  it.each([
    ['outage', undefined, NEW_POD, 'CanStart'],
    ...[
      [NEW_POD, 'CanStart'],
      [/create persistentvolumeclaims/, 'Admitted'],
    ].map(rest => [
      'consul-persistent-healthy',
      { repair: 'refresh-volume', ordinal: 1 },
      ...rest,
    ]),
  ])(
    'refuses to delete data in %s (%j, %s), unless the policy is named',
    async (fixture, request, rule, refusedBy) => {
      const { cluster, plan } = open(fixture, request);
      cluster.deny(rule, 'Only controllers may create this.');
      const refused = await plan();
      expect(refused.refusedBy).toBe(refusedBy);
      expect(refusalOf(refused)).toContain('statefulApps.senderOnlyPolicies');
      cluster.deny(rule, 'Only controllers may create this.', 'named');
      expect((await plan()).refusedBy).toBeUndefined();
    },
  );

  it.each([NEW_POD, /create persistentvolumeclaims/])(
    'lets a rescue only retain the volume under %s',
    async rule => {
      const request = { repair: 'rescue-claim', claim: 'www-web-1' };
      const { cluster, inputs, plan } = open(WEB, request);
      inputs.claims[1].deletionTimestamp = inputs.now;
      cluster.deny(rule);
      const { steps } = await plan();
      expect(steps.map(it => it.action.type)).toEqual(['reserve-volume']);
    },
  );
});

describe('an accepted WriteMayBeRejected', () => {
  it.each([
    ['another policy', 'Not allowed.', 'other'],
    ['another rule of the same policy', 'Privileged.', 'rule'],
  ])('does not cover %s', async (_, text, policy) => {
    const { cluster, plan, recheck } = open(WEB, RESTART);
    cluster.deny(NEW_POD);
    const approved = await plan();
    expect(planIdOf(await plan())).toBe(planIdOf(approved));
    cluster.deny(NEW_POD, text, policy);
    expect(planIdOf(await plan())).not.toBe(planIdOf(approved));
    expect(await recheck(approved)).toContain(`'${policy}'`);
  });

  it("covers the same rule for the next replica's pod", async () => {
    const { cluster, inputs, plan, recheck } = open(WEB, RESTART);
    cluster.deny(NEW_POD);
    const { steps } = planRepair(inputs, { ...RESTART, ordinal: 0 });
    expect(await recheck(await plan(), steps)).toBeUndefined();
    expect(cluster.sent.map(it => it.name)).toContain('web-0');
  });

  it.each([true, false])(
    'for orphans does not cover new pods (stored with rejections: %s)',
    async hasRejections => {
      const request = { repair: 'add-storage', size: '1Gi' };
      const { cluster, plan, recheck } = open('consul-no-volume', request);
      const error = { reason: 'invalid', message: 'denied request: no owner' };
      cluster.answer = ({ body }) =>
        body?.kind === 'Pod' && !body.metadata.ownerReferences ? { error } : {};
      const approved = await plan();
      if (!hasRejections) delete approved.risks[0].rejections;
      expect(await recheck(approved)).toBeUndefined();
      cluster.deny(NEW_POD);
      expect(await recheck(approved)).toContain('Not allowed.');
      expect((await plan()).risks).toMatchObject([RISK]);
    },
  );
});

describe('senderOnlyPolicies', () => {
  it.each([
    [
      `ValidatingAdmissionPolicy 'named' with binding 'b' denied request: No.`,
      0,
    ],
    ['admission webhook "named.example.com" denied the request: No.', 0],
    [
      `ValidatingAdmissionPolicy 'a' with binding 'named' denied request: No.`,
      1,
    ],
    ['admission webhook "unnamed.example.com" denied the request: No.', 1],
  ])('after “%s” leaves %d risks', async (message, count) => {
    const { cluster, plan } = open(WEB, RESTART);
    cluster.reject(NEW_POD, message);
    const { risks = [], notChecked } = await plan();
    expect(risks).toHaveLength(count);
    expect(notChecked.join().includes(message)).toBe(count === 0);
  });

  it("does not cover the plugin's own writes", async () => {
    const { cluster, plan } = open('outage');
    cluster.deny(/create pods/, 'No bare pods.', 'named');
    const refused = await plan();
    expect(refused.refusedBy).toBe('Admitted');
    expect(refusalOf(refused)).toContain('consul-rescue');
  });
});

describe('a quorum repair that admission refuses', () => {
  const LINK = 'docs/repair.md#recover-by-hand';
  const commandsOf = ({ steps }) => steps.map(it => it.commands);

  it('keeps all its commands if the policy may admit another account', async () => {
    const { cluster, plan } = open('outage');
    const admitted = await plan();
    cluster.deny(/patch services/);
    const refused = await plan();
    expect(refused.refusedBy).toBe('Admitted');
    expect(refusalOf(refused)).toContain(LINK);
    expect(refusalOf(refused)).not.toContain('PVCs');
    expect(commandsOf(refused)).toEqual(commandsOf(admitted));
    expect(refused.steps.filter(it => it.action)).toEqual([]);
    expect(refused.notes).toContain(admitted.loss.sentence);
  });

  it.each([
    ['a new server may be rejected', it => it.deny(NEW_POD)],
    [
      'no account is exempt',
      it => it.reject(/consul-rescue/, 'violates PodSecurity'),
    ],
  ])('keeps only those that save the data if %s', async (_, enable) => {
    const { cluster, plan } = open('outage');
    const [save] = commandsOf(await plan());
    enable(cluster);
    const refused = await plan();
    expect(refusalOf(refused)).toContain(LINK);
    expect(commandsOf(refused)).toEqual([save]);
    expect(save.join()).toContain('tar -C');
  });
});
