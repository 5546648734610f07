import {
  RestoreTest,
  RestoreTestList,
  RestoreTestLog,
  RestoreTestRequest,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { KubernetesObject } from '../cluster/Kubectl';
import { OwnedApp } from '../disasters/OwnedApp';
import { eventually } from '../settle';

/** Only two tests run at once, and the set for a retest comes ten minutes after the last one. */
export const PATIENCE_MS = 900_000;

const TEST_PODS = '--selector=stateful-apps.io/test-of';

const pathOf = (app: OwnedApp) => `${appPath(app.ref)}/restore-tests`;

/** Gives the app a schedule. Its first set, and the test of that set, are due at once. */
export async function schedule(app: OwnedApp): Promise<void> {
  await app.kubectl(
    'annotate',
    `statefulset/${app.ref.name}`,
    'stateful-apps.io/backup-schedule=24h',
  );
}

/** The app's tests, oldest first. */
export async function testsOf(app: OwnedApp): Promise<RestoreTest[]> {
  const { items } = (await app.backend.api.get(pathOf(app))) as RestoreTestList;
  return items.map(it => it.test).reverse();
}

export async function startTest(
  app: OwnedApp,
  request: RestoreTestRequest = {},
): Promise<RestoreTest> {
  return (await app.backend.api.post(pathOf(app), request)) as RestoreTest;
}

/** Waits until the first test that matches has ended. */
export function ended(
  app: OwnedApp,
  matches: (test: RestoreTest) => boolean = () => true,
  everyMs = 2_000,
): Promise<RestoreTest> {
  return eventually(
    PATIENCE_MS,
    async () => {
      const test = (await testsOf(app)).find(matches);
      if (!test) assert.fail(JSON.stringify((await app.view()).protection));
      assert.notEqual(test.state, 'running', test.reason);
      return test;
    },
    everyMs,
  );
}

/** Fails with the test's reason and log, unless it has this state. */
export async function assertState(
  app: OwnedApp,
  { id, state, code, reason }: RestoreTest,
  expected: RestoreTest['state'],
): Promise<void> {
  if (state === expected) return;
  const log = await app.backend.api.get(`${pathOf(app)}/${id}/log`).then(
    it => (it as RestoreTestLog).log,
    error => error.message,
  );
  assert.fail(`It is ${state} (${code}), not ${expected}: ${reason}\n${log}`);
}

/** Waits until the app's first unattended test has passed. */
export async function passedUnattended(app: OwnedApp): Promise<RestoreTest> {
  const test = await ended(app, it => it.trigger === 'schedule');
  await assertState(app, test, 'passed');
  return test;
}

/** Waits for the pod of a test to exist. */
export function testPod(app: OwnedApp): Promise<KubernetesObject> {
  const { kubectl } = app.run;
  return eventually(
    PATIENCE_MS,
    async () => {
      // The API is asked first, because each kubectl costs the host much more.
      assert.notDeepEqual(await testsOf(app), [], 'No test has started.');
      const [pod] = await kubectl.get([
        '-n',
        app.ref.namespace,
        'pods',
        TEST_PODS,
      ]);
      return pod ?? assert.fail('No test has a pod.');
    },
    1_000,
  );
}

/** Waits until no test has a pod, a PVC or a PersistentVolume. */
export function assertNothingLeft(app: OwnedApp): Promise<void> {
  const { namespace, name } = app.ref;
  return eventually(
    300_000,
    async () => {
      const all = await app.run.kubectl.get(['-n', namespace, 'pods,pvc,pv']);
      const left = all.filter(({ metadata, spec }) => {
        const owner = spec.claimRef ?? metadata;
        return (
          owner.namespace === namespace &&
          owner.name.startsWith(`${name}-restore-test-`)
        );
      });
      assert.deepEqual(
        left.map(it => `${it.kind} ${it.metadata.name}`),
        [],
      );
    },
    3_000,
  );
}
