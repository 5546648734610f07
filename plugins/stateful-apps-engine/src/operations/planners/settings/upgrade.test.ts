import { RepairPlan, RepairRun, resolveImage } from '../../../common';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { APPS, GeneratedApp, HAZARDS } from '../../judge/__testUtils__/hazards';
import { planRepair } from '../../plan/planRepair';
import { nextMove } from '../../run/nextMove';

const request = { repair: 'upgrade', image: 'hashicorp/consul:2.0' } as const;
const healthy = APPS['Consul on PVCs'];

const deleted = ({ steps }: RepairPlan) =>
  steps.flatMap(({ action }) =>
    action?.type === 'delete-pods' ? action.pods.map(it => it.pod.at(-1)) : [],
  );

/** An upgrade that has changed the image, just before its first step of this type. */
function before(type: string, app: GeneratedApp): RepairRun {
  const { statefulSet: set, now } = app.inputs;
  const plan = planRepair(app.inputs, request)!;
  const done = plan.steps.findIndex(it => it.action?.type === type);
  const at = new Date(Date.parse(now) - 30_000).toISOString();
  set.updateStrategy = 'OnDelete';
  set.status.updateRevision = 'new';
  return approvedRun(plan, {
    request,
    setUid: set.uid,
    steps: plan.steps.map((_, index) =>
      index < done
        ? {
            startedAt: at,
            endedAt: at,
            outcome: 'done',
            notes: [{ at, text: '', version: '2.0.3' }],
          }
        : { notes: [] },
    ),
  });
}

it('replaces a broken server first, and the leader last', () => {
  const app = healthy();
  expect(deleted(planRepair(app.inputs, request))).toEqual(['2', '1', '0']);
  HAZARDS.crash(app, 1);
  expect(deleted(planRepair(app.inputs, request))).toEqual(['1', '2', '0']);
});

it('plans a bare version like its image', () => {
  const { inputs } = healthy();
  expect(planRepair(inputs, { ...request, image: '2.0' })).toEqual(
    planRepair(inputs, request),
  );
});

it.each([
  ['v1.22.6', 'docker.io/consul:1.22', 'docker.io/consul:1.22.6'],
  ['1.22.6', 'mirror:5000/consul', 'mirror:5000/consul:1.22.6'],
  ['1.22.6', 'consul:v1.21.0-rc1-ent-ubi', 'consul:v1.22.6-ent-ubi'],
  ['1.22.6-ent', 'consul:1.21-ent', 'consul:1.22.6-ent'],
  ['1.22.6', 'consul:1.21@sha256:a', 'consul:1.22.6'],
  ['1.21', 'consul:1.21@sha256:a', 'consul:1.21@sha256:a'],
  ['1.22@sha256:b', 'consul:1.21@sha256:a', 'consul:1.22@sha256:b'],
  ['10.0.0.1/consul:2.0', 'consul:1.21', '10.0.0.1/consul:2.0'],
])('reads %s beside %s as %s', (wanted, current, image) => {
  expect(resolveImage(wanted, current)).toBe(image);
});

it.each(['latest', '1.21', '2.2'])('refuses the tag %s', tag => {
  expect(
    planRepair(healthy().inputs, {
      ...request,
      image: `hashicorp/consul:${tag}`,
    }).refusedBy,
  ).toBe('VersionStep');
});

it('names the values to set if Helm owns the image', () => {
  const { inputs } = healthy();
  inputs.statefulSet.annotations = { 'meta.helm.sh/release-name': 'consul' };
  expect(
    planRepair(inputs, request).guards.find(it => it.outcome === 'fail')
      .sentence,
  ).toMatch(
    /global.image to hashicorp\/consul:2.0 and server.updatePartition to 3/,
  );
});

it.each([
  ['1.22.9', '1.9'],
  ['2.0.3', '2.0.3'],
  ['2.1', '2.1'],
])('names the chart of Consul %s', (tag, chart) => {
  const { inputs } = healthy();
  inputs.statefulSet.annotations = { 'meta.helm.sh/release-name': 'consul' };
  const { guards } = planRepair(inputs, {
    ...request,
    image: `hashicorp/consul:${tag}`,
  });
  expect(guards.map(it => it.sentence).join()).toContain(
    `chart version ${chart},`,
  );
});

it.each([
  ['crash', 1],
  ['requireAllPods', 0],
  ['deleteClaim', 2],
  ['deleteConfigMap', 0],
])('stops no server after the hazard %s appears', (hazard, ordinal) => {
  const app = healthy();
  const run = before('delete-pods', app);
  expect(nextMove(run, app.inputs).move).toBe('do');
  HAZARDS[hazard](app, ordinal);
  expect(nextMove(run, app.inputs).move).toBe('wait');
});

it('stops if a new server reports another version than the scratch pod', () => {
  const app = healthy();
  const run = before('await', app);
  const { pods, probes } = app.inputs;
  probes.set('new', probes.get(pods[2].uid));
  Object.assign(pods[2], { uid: 'new', revision: 'new' });
  expect(nextMove(run, app.inputs)).toMatchObject({
    state: 'needs-person',
    why: expect.stringMatching(/instead of 2.0.3.*stays OnDelete/),
  });
});

it('is rolled back only with a backup, and with consent to the downgrade', () => {
  const { inputs } = healthy();
  inputs.controllerRevisions.push({
    name: 'old',
    revision: 0,
    containers: [{ name: 'consul', image: 'hashicorp/consul:1.21' }],
  });
  const plan = planRepair(inputs, { repair: 'roll-back' });
  expect(plan.risks).toMatchObject([{ code: 'ConsulDowngrade' }]);
  expect(plan.steps[0].action.type).toBe('save-snapshot');
  expect(deleted(plan)).toEqual(['2', '1', '0']);
});
