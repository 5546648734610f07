import assert from 'node:assert/strict';
import { disturb } from '../cluster/disturb';
import { KubernetesObject } from '../cluster/Kubectl';
import { assertHas, chart, write } from '../disasters/charts';
import { OwnedApp } from '../disasters/OwnedApp';
import { eventually } from '../settle';
import {
  assertNothingLeft,
  assertState,
  ended,
  passedUnattended,
  schedule,
  testPod,
  testsOf,
} from './tested';

/** A sparse file takes no space, but its test lasts long enough to be frozen. */
const SPARSE_BYTES = 32 * 2 ** 30;
const SPARSE_FILE = ['truncate', '-s', `${SPARSE_BYTES}`, '/data/sparse'];

const secondsSince = (start: number) =>
  `${Math.round((performance.now() - start) / 1000)} s`;

/** Signals every process of the pod but its first. */
const signalAll = (app: OwnedApp, pod: KubernetesObject, signal: string) =>
  app.kubectl('exec', pod.metadata.name, '--', 'kill', `-${signal}`, '-1');

/**
 * Runs a step during an app's unattended test. That test is frozen, so
 * whatever waits for its end never finishes.
 */
async function duringTest(
  app: OwnedApp,
  name: string,
  step: (pod: KubernetesObject) => Promise<string | void>,
): Promise<void> {
  let pod: KubernetesObject;
  await app.step('a test is running', async () => {
    await app.apply(chart({ replicas: 1 }));
    await app.ready();
    await app.kubectl('exec', 'db-0', '--', ...SPARSE_FILE);
    await write(app, 'saved');
    await schedule(app);
    const { metadata } = await testPod(app);
    const reading = 'ls -l /proc/*/fd | grep -q /data/sparse && kill -STOP -1';
    await eventually(180_000, () =>
      app.kubectl('exec', metadata.name, '--', 'sh', '-c', reading),
    );
    pod = await testPod(app);
    const states = (await testsOf(app)).map(it => it.state);
    assert.deepEqual(states, ['running']);
  });
  await app.step(name, () => step(pod));
}

/** The interrupted test has no result, raises no alarm, and leaves nothing. */
function gaveWay(app: OwnedApp): Promise<void> {
  return app.step('the test gave way, and nothing is left', async () => {
    const test = await ended(app);
    await assertState(app, test, 'not-tested');
    assert.equal(test.code, 'GaveWay', test.reason);
    await assertNothingLeft(app);
    const { protection } = await app.view();
    assert.notEqual(protection?.state, 'failing', protection?.reason);
    return test.reason;
  });
}

function passesLater(app: OwnedApp): Promise<void> {
  return app.step('a test passes, and nothing is left', async () => {
    const { counts, reason } = await ended(app, it => it.state === 'passed');
    assert((counts?.bytes ?? 0) > SPARSE_BYTES, reason);
    await assertNothingLeft(app);
  });
}

export async function restoredDuringTest(app: OwnedApp): Promise<void> {
  await duringTest(app, 'a restore of its set is not held up', async () => {
    const [{ copy }] = await testsOf(app);
    await write(app, 'later');
    const start = performance.now();
    const id = await app.start({ repair: 'restore-volumes', snapshot: copy });
    const { state, why } = await app.reached(id);
    assert.equal(state, 'done', why);
    const took = secondsSince(start);
    await assertHas(app, 'saved');
    return took;
  });
  await gaveWay(app);
  await passesLater(app);
}

export async function drainedDuringTest(app: OwnedApp): Promise<void> {
  await duringTest(app, 'its node drains without --force', ({ spec }) =>
    disturb(
      async () => {
        const start = performance.now();
        await app.kubectl(
          'drain',
          spec.nodeName,
          '--ignore-daemonsets',
          '--timeout=120s',
        );
        return secondsSince(start);
      },
      async () => void (await app.kubectl('uncordon', spec.nodeName)),
    ),
  );
  await gaveWay(app);
}

export async function killedDuringTest(app: OwnedApp): Promise<void> {
  await duringTest(app, 'another backend ends the test', async pod => {
    // The pod ends while no backend is there to see it.
    await Promise.all([app.backend.crash(), signalAll(app, pod, 'CONT')]);
    const { state, reason } = await ended(app);
    assert.notEqual(state, 'failed', reason);
    return `${state}: ${reason}`;
  });
  await passesLater(app);
}

/** Under `reclaimPolicy: Retain`, the test's PersistentVolume goes, and the app's keeps its policy. */
export async function retainedVolumeFreed(app: OwnedApp): Promise<void> {
  const { kubectl, storage } = app.run;
  const name = app.ref.namespace;
  const volumes = async () =>
    (await kubectl.get(['pv'])).filter(it => it.spec.storageClassName === name);
  const play = async () => {
    const [usual] = await kubectl.get([`storageclass/${storage.storageClass}`]);
    await kubectl.apply(
      JSON.stringify({ ...usual, metadata: { name }, reclaimPolicy: 'Retain' }),
    );
    const objects: Array<Record<string, any>> = structuredClone(
      chart({ replicas: 1 }),
    );
    objects.at(-1)!.spec.volumeClaimTemplates[0].spec.storageClassName = name;
    await app.apply(objects);
    await write(app, 'saved');
    await schedule(app);
    await passedUnattended(app);
    await assertNothingLeft(app);
    assert.deepEqual(
      (await volumes()).map(
        ({ spec }) =>
          `${spec.claimRef.name} ${spec.persistentVolumeReclaimPolicy}`,
      ),
      ['data-db-0 Retain'],
    );
  };
  const clean = async () => {
    for (const { metadata } of await volumes())
      await kubectl.run([
        'patch',
        `pv/${metadata.name}`,
        '-p={"spec":{"persistentVolumeReclaimPolicy":"Delete"}}',
      ]);
    await kubectl.run(['delete', `storageclass/${name}`, '--ignore-not-found']);
  };
  await app.step("only the app's volume is left", () => disturb(play, clean));
}
