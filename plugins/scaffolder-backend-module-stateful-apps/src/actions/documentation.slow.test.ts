import { parseConsulInput } from '@stateful-apps/backstage-plugin-common';
import { startPracticeCluster } from 'practice-cluster';
import { findExamples } from '../__testUtils__/findExamples';
import { startScaffolder } from '../__testUtils__/startScaffolder';
import { systemClock } from '../lib/wait';

// Repairs compare the cluster's time with the backend's, so both run in real time.
const TIMEOUT_MS = 600_000;

/** What a user enters in the forms of the examples. */
const FORM = {
  name: 'company',
  owner: 'group:default/guests',
  place: { cluster: 'practice', namespace: 'course' },
  entity: 'component:default/web',
};

async function until(isTrue) {
  const deadline = Date.now() + TIMEOUT_MS / 2;
  while (!(await isTrue().catch(() => false))) {
    if (Date.now() > deadline) throw new Error(`Never true: ${isTrue}`);
    await systemClock.sleep(500);
  }
}

/** The app of a step, as its user sees and changes it. */
function appOf(cluster, { apps, guest }, name) {
  const ref = { cluster: 'practice', namespace: 'course', name };
  const key = init =>
    fetch(
      `${cluster.url}/api/v1/namespaces/course/pods/${name}-0:8500/proxy/v1/kv/config/color?raw`,
      { ...init, headers: { Authorization: `Bearer ${cluster.tokens.admin}` } },
    ).then(it => it.text());
  const view = () => apps.getApp(ref, guest);
  return {
    ref,
    view,
    read: () => key(),
    write: async body =>
      expect(await key({ method: 'PUT', body })).toBe('true'),
    pods: () =>
      cluster.store
        .list('pods', 'course')
        .filter(it => it.metadata.ownerReferences[0].name === name),
    backups: async () => (await apps.backups.list(ref, guest)).items,
    healthy: () =>
      until(async () => (await view()).verdict.state === 'healthy'),
  };
}

/**
 * For each action or operation: prepares the state that it is for, and returns
 * the check of its effect. An example with any other action fails.
 */
const EFFECTS = {
  'consul:create': async ({ app, input, stack }) => {
    await expect(app.view()).rejects.toThrow();
    return async () => {
      await app.healthy();
      await stack.refreshCatalog();
      const entityRef = `component:default/${app.ref.name}`;
      const entity = await stack.catalog.getEntityByRef(entityRef);
      expect(entity.spec.owner).toBe('group:default/guests');
      const { items } = await stack.apps.listApps({ entityRef }, stack.guest);
      expect(items).toMatchObject([{ owners: ['group:default/guests'] }]);
      expect(app.pods()).toHaveLength(3);
      expect(app.pods()[0].metadata.labels).toMatchObject(input.labels ?? {});
    };
  },
  'wait-ready': async () => async log =>
    expect(log).toMatch(
      /Waiting until the catalog has component:.*The catalog has/s,
    ),
  'consul:repair': async ({ app, cluster }) => {
    await app.write('blue');
    for (const ordinal of [1, 2])
      cluster.store.delete('pods', 'course', `${app.ref.name}-${ordinal}`, {
        gracePeriodSeconds: 0,
      });
    await until(async () => (await app.view()).verdict.reason === 'QuorumLost');
    return async () => expect(await app.read()).toBe('blue');
  },
  'consul:rejoin':
    async ({ app }) =>
    async () =>
      expect((await app.view()).quorum.voters).toBe(3),
  'consul:backup': async ({ app }) => {
    await app.write('blue');
    return async () =>
      expect(await app.backups()).toContainEqual(
        expect.objectContaining({ trigger: 'manual' }),
      );
  },
  'consul:rehearse':
    async ({ app }) =>
    async () =>
      expect((await app.backups()).map(it => it.rehearsal?.state)).toContain(
        'passed',
      ),
  'restore-test':
    async ({ app, stack }) =>
    async () =>
      expect(
        (await stack.apps.restoreTests.list({ ref: app.ref }, stack.guest))
          .items,
      ).toMatchObject([{ test: { state: 'passed', trigger: 'manual' } }]),
  'consul:restore': async ({ app, stack, steps }) => {
    if (!steps.some(it => it.action.endsWith(':backup'))) {
      await app.write('blue');
      const { id } = await stack.apps.backups.create(app.ref, stack.guest);
      await until(async () => {
        const run = await stack.apps.backups.getRun(app.ref, id, stack.guest);
        return run.state === 'succeeded';
      });
    }
    return async () => expect(await app.read()).toBe('blue');
  },
  restart: async ({ app }) => {
    const before = app.pods().map(it => it.metadata.uid);
    return async () => {
      await app.healthy();
      for (const { metadata } of app.pods())
        expect(before).not.toContain(metadata.uid);
    };
  },
  'snapshot-volumes':
    async ({ app, cluster }) =>
    async () =>
      expect(cluster.store.list('volumesnapshots', 'course')).toHaveLength(
        app.pods().length,
      ),
  update: async ({ app, input, stack }) => {
    const request = parseConsulInput({ ...app.ref, preset: 'recommended' });
    await stack.apps.createApp(request, stack.guest);
    await app.healthy();
    return async () =>
      expect(app.pods()).toMatchObject(
        Array(3).fill({
          spec: { containers: [{ resources: input.settings.resources }] },
        }),
      );
  },
};

/** Follows a link in the task's log, and approves its plan. */
async function approve(link, app, { apps, guest }) {
  const { app: _, ...request } = Object.fromEntries(new URL(link).searchParams);
  if (request.repair === 'restore') await app.write('red');
  const plan = await apps.getRepairPlan(app.ref, request, guest);
  const approval = {
    request,
    planId: plan.id,
    expiresAt: plan.expiresAt,
    name: app.ref.name,
    acceptsLoss: true,
    acceptsRisks: plan.risks?.map(it => it.code),
    reason: 'Test',
  };
  return apps.approveRepair(app.ref, approval, guest);
}

const examples = findExamples();

it('finds the examples of the README and of other pages', () => {
  const pages = new Set(examples.map(it => it.title.split(',')[0]));
  expect(pages).toContain('README.md');
  expect(pages.size).toBeGreaterThan(2);
});

it.concurrent.each(examples.map(it => [it.title, it]))(
  'the example in %s works as pasted',
  async (_, example) => {
    const cluster = await startPracticeCluster({ snapshots: true });
    const stack = await startScaffolder(cluster, example);
    try {
      const { steps } = example.spec;
      const { name = 'web' } = steps[0].input;
      const app = appOf(cluster, stack, name.includes('$') ? FORM.name : name);
      await appOf(cluster, stack, 'consul').healthy();
      const checks = new Map();
      for (const { action, input } of steps) {
        const kind = input.operation ?? action.replace('stateful-apps:', '');
        expect(Object.keys(EFFECTS)).toContain(kind);
        if (checks.has(kind)) continue;
        const context = { app, cluster, input, stack, steps };
        checks.set(kind, await EFFECTS[kind](context));
      }
      const log = await stack.run(FORM, async message => {
        const [, link] = /approve the plan: (\S+)/.exec(message) ?? [];
        // Like a user, it tries again if the plan has changed meanwhile.
        if (link) await until(() => approve(link, app, stack));
      });
      for (const check of checks.values()) await check(log);
    } finally {
      await stack.stop();
      await cluster.close();
    }
  },
  TIMEOUT_MS,
);
