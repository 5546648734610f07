import { mockCredentials } from '@backstage/backend-test-utils';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import { ActionHarness } from '../__testUtils__/ActionHarness';
import { startRealApps } from '../__testUtils__/startRealApps';
import { systemClock } from '../lib/wait';
import { createActions } from './createActions';

jest.setTimeout(180_000);

const SNAPSHOT = join(
  __dirname,
  '../../../stateful-apps-backend/src/consulBackups/archive/__fixtures__/consul-1.14.11.tgz',
);

/** The key of this test, and a token, a policy, a lock and an address of the uploaded snapshot. */
const MARKED = /marked\/|77e82982|read-app|lock2|192\.0\.2\.1/;

const ref = { cluster: 'practice', namespace: 'course', name: 'consul' };
const reason = 'Test';
const asUser = { credentials: mockCredentials.user() };

let cluster: PracticeCluster;
let backend: Awaited<ReturnType<typeof startRealApps>>;
let upload: string;

beforeAll(async () => {
  cluster = await startPracticeCluster();
  backend = await startRealApps(cluster);
  await run('wait-ready', {});
  await fetch(
    `${cluster.url}/api/v1/namespaces/course/pods/consul-0:8500/proxy/v1/kv/marked/a`,
    {
      method: 'PUT',
      headers: { Authorization: `Bearer ${cluster.tokens.repair}` },
      body: 'value',
    },
  );
  const response = await fetch(
    `${backend.url}/apps/practice/course/consul/backups/upload`,
    {
      method: 'POST',
      headers: { 'content-type': 'application/octet-stream' },
      body: await readFile(SNAPSHOT),
    },
  );
  upload = (await response.json()).id;
});

afterAll(async () => {
  await backend?.stop();
  await cluster?.close();
});

/** Runs an action, and returns all that its task shows. */
async function run(id: string, input: object, approve = async (_?) => {}) {
  const rig = new ActionHarness(backend.apps, systemClock);
  await Promise.all([
    rig.run(`stateful-apps:${id}`, { ...ref, ...input }),
    approve(rig),
  ]);
  return `${rig.log}\n${JSON.stringify(rig.outputs)}`;
}

async function approveUpload(rig: ActionHarness) {
  while (!rig.log.includes('approve the plan')) await systemClock.sleep(100);
  const request = { repair: 'restore', backup: upload } as const;
  const plan = await backend.apps.getRepairPlan(ref, request, asUser);
  const approval = {
    request,
    planId: plan.id,
    expiresAt: plan.expiresAt,
    name: ref.name,
    acceptsLoss: true,
    acceptsForeignBackup: true,
    reason,
  };
  await backend.apps.approveRepair(ref, approval, asUser);
}

const WITHOUT_DATA = ['consul:create', 'nginx:create', 'delete'];

const RUNS: Array<[string, () => object, typeof approveUpload?]> = [
  ['consul:backup', () => ({})],
  ['consul:rehearse', () => ({ backup: upload })],
  ['restore-test', () => ({ snapshot: upload })],
  ['consul:restore', () => ({ backup: upload }), approveUpload],
  ['consul:health', () => ({})],
  ['consul:repair', () => ({})],
  ['consul:remove-peer', () => ({ reason })],
  ['operation', () => ({ operation: 'set-schedule', schedule: '6h', reason })],
  ['pod:restart', () => ({ ordinal: 1, reason })],
  ['consul:rejoin', () => ({ reason })],
  ['wait-ready', () => ({})],
];

it("runs every action that can read a Consul's data", () => {
  const covered = [...RUNS.map(([id]) => id), ...WITHOUT_DATA];
  expect(covered.map(id => `stateful-apps:${id}`).sort()).toEqual(
    createActions({} as never)
      .map(it => it.id)
      .sort(),
  );
});

it('has names that a comparison shows', async () => {
  const diff = await backend.apps.backups.diff(ref, upload, {}, asUser);
  expect(JSON.stringify(diff)).toMatch('marked/a');
  expect(JSON.stringify(diff.changes)).toMatch('read-app');
});

it.each(RUNS)(
  'shows no name in a task of %s',
  async (...[id, input, approve]) => {
    expect(await run(id, input(), approve)).not.toMatch(MARKED);
  },
);
