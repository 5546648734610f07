import { AdviceItem, AdviceView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { ChangedApp } from '../change/ChangedApp';
import { applyCompliant } from '../cluster/compliant';
import { eventually } from '../settle';
import {
  ImitatedOperator,
  MIN_READY_SECONDS,
  SELECTOR,
} from './ImitatedOperator';

const RESTART = { repair: 'restart' } as const;
const EXPAND = { repair: 'expand-volumes', size: '128Mi' } as const;

const until = <T>(test: () => Promise<T>) => eventually(180_000, test, 3_000);

async function adviceOf(
  app: ChangedApp,
  reason: string,
): Promise<AdviceItem | undefined> {
  const { items } = (await app.run.api.get(
    `${appPath(app.ref)}/advice`,
  )) as AdviceView;
  return items.find(it => it.reason === reason);
}

const advised = (app: ChangedApp, reason: string) =>
  until(
    async () =>
      (await adviceOf(app, reason)) ??
      assert.fail(`${reason} is not reported.`),
  );

async function inEachPod(app: ChangedApp, script: string): Promise<void> {
  await until(async () =>
    assert.equal(await app.field('.status.availableReplicas'), '2'),
  );
  for (const ordinal of [0, 1]) await app.sh(ordinal, script);
}

const assertData = (app: ChangedApp) =>
  inEachPod(app, 'grep -x $HOSTNAME /data/file');

function applyBudget(
  app: ChangedApp,
  name: string,
  maxUnavailable = 1,
): Promise<void> {
  return applyCompliant(app.run.kubectl, app.ref.namespace, [
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name },
      spec: { maxUnavailable, selector: SELECTOR },
    },
  ]);
}

async function assertRestarts(
  app: ChangedApp,
  restart: () => Promise<unknown>,
): Promise<void> {
  const pods = await app.pods();
  const generation = await app.field('.metadata.generation');
  await restart();
  assert((await app.pods()).every(it => !pods.includes(it)));
  assert.equal(await app.field('.metadata.generation'), generation);
  const [createdAt] = await app.pods('.metadata.creationTimestamp');
  const [, readyAt] = await app.pods(
    '.status.conditions[?(@.type=="Ready")].lastTransitionTime',
  );
  assert(
    Date.parse(createdAt) - Date.parse(readyAt) >= MIN_READY_SECONDS * 1000,
    `app-1 was ready at ${readyAt}, and app-0 was replaced at ${createdAt}.`,
  );
  await assertData(app);
}

async function expanded(
  app: ChangedApp,
  operator: ImitatedOperator,
): Promise<void> {
  const uids = () =>
    app.kubectl('get', 'pods,pvc', '-o=jsonpath={.items[*].metadata.uid}');
  const before = await uids();
  const { why, risks = [] } = await until(() => app.plan(EXPAND));
  assert(risks.some(it => it.code === 'OperatorBypassed'));
  await app.operate(EXPAND);
  const {
    remedy,
    patch,
    commands = [],
  } = await advised(app, 'VolumeSizeDrift');
  assert.deepEqual([patch, commands], [undefined, []]);
  assert.doesNotMatch(`${why} ${remedy}`, /kubectl|grow-a-disk/);
  assert.match(remedy, /data-app-0.*procedure/);
  // The advice refers to the operator's own procedure, which is this.
  await operator.pause();
  operator.size = EXPAND.size;
  await app.kubectl('delete', 'statefulset/app', '--cascade=orphan');
  operator.resume();
  await assertData(app);
  await until(async () => assert(!(await adviceOf(app, 'VolumeSizeDrift'))));
  assert.equal(await uids(), before);
  assert(!(await adviceOf(app, 'VolumeLost')));
}

async function restartedUnderTwoBudgets(app: ChangedApp): Promise<void> {
  const printed = () =>
    until(async () => {
      const { steps } = await app.plan(RESTART);
      const script = steps.flatMap(it => it.commands).join(' &&\n');
      assert.match(script, /pdb second/);
      return script;
    });
  await applyBudget(app, 'second');
  const script = await printed();
  await applyBudget(app, 'second', 0);
  await app.refused(RESTART, 'DisruptionAllowed', 'second');
  await app.keepsPods(() => assert.rejects(app.run.kubectl.script(script)));
  await applyBudget(app, 'second');
  await assertRestarts(app, () => app.operate(RESTART));
  await assertRestarts(app, async () =>
    app.run.kubectl.script(await printed(), 300_000),
  );
}

/** An app without a catalog owner or a snapshot, whose PVCs are deleted with its StatefulSet. */
export async function underOperator(app: ChangedApp): Promise<void> {
  const operator = new ImitatedOperator(app);
  const metadata = { name: 'app' };
  await app.step('the operator deploys the app', async () => {
    await applyCompliant(app.run.kubectl, app.ref.namespace, [
      { apiVersion: 'v1', kind: 'ConfigMap', metadata },
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata,
        spec: { clusterIP: 'None', selector: SELECTOR.matchLabels },
      },
    ]);
    // The operator's procedure orphans the pods.
    await app.rules({ owners: 'off' });
    await applyBudget(app, 'first');
    await operator.reconcile();
    operator.resume();
    await inEachPod(app, 'echo $HOSTNAME >/data/file');
  });
  await app.step('the advice after an expansion keeps every pod and PVC', () =>
    expanded(app, operator),
  );
  await app.step('a restart needs no pause, and respects minReadySeconds', () =>
    assertRestarts(app, () => app.operate(RESTART)),
  );
  await app.step('a restart and its commands check two PDBs', () =>
    restartedUnderTwoBudgets(app),
  );
  await app.step(
    'a recreation by the operator is reported as a loss',
    async () => {
      operator.size = '192Mi';
      const sentence = await until(async () => {
        const { sentence: text = '' } =
          (await adviceOf(app, 'VolumeLost')) ?? {};
        assert.match(text, /data-app-0, data-app-1 were replaced/);
        return text;
      });
      await inEachPod(app, 'test ! -e /data/file');
      assert(
        (await app.run.api.app(app.ref)).adviceReasons?.includes('VolumeLost'),
      );
      return sentence;
    },
  );
  await operator.pause();
}
