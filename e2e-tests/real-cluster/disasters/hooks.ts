import assert from 'node:assert/strict';
import { eventually } from '../settle';
import {
  assertHas,
  chart,
  followExpectations,
  RESTORE,
  saved,
  write,
} from './charts';
import { OwnedApp } from './OwnedApp';

const SWAP = 2;
const WAITING =
  /Waiting for db-1, db-2 to stop, after the preStop hook of container db\. Kubernetes kills what still runs at 2/;

/** Like a broker's, its preStop hook returns only while all members respond, and may take a week. */
function broker(): object[] {
  const start =
    'trap exit TERM; while [ -e /data/broken ]; do sleep 1; done; httpd -p 8080; while sleep 1; do :; done';
  const hook =
    'for i in 0 1 2; do until [ -e /data/broken ] || nc -w 1 db-$i.db 8080 </dev/null; do sleep 2; done; done';
  return chart(
    {},
    {
      command: ['sh', '-c', start],
      lifecycle: { preStop: { exec: { command: ['sh', '-c', hook] } } },
    },
    { terminationGracePeriodSeconds: 604_800 },
  );
}

const markBroken = (app: OwnedApp, pod: string) =>
  app.kubectl('exec', pod, '--', 'touch', '/data/broken');

async function breakFirst(app: OwnedApp): Promise<void> {
  await markBroken(app, 'db-0');
  await app.kubectl('delete', 'pod/db-0');
}

/** Without this, the namespace would be Terminating for a week. */
async function endHooks(app: OwnedApp): Promise<void> {
  await Promise.allSettled([0, 1, 2].map(it => markBroken(app, `db-${it}`)));
}

function untilWaiting(app: OwnedApp): Promise<string> {
  return eventually(90_000, async () => {
    const { verdict } = await app.view();
    assert.match(verdict.sentence, WAITING);
    assert.equal(verdict.reason, 'OperationRunning');
    return verdict.sentence;
  });
}

/** The story shortens the limit of ten minutes, in the stored plan and in the printed command. */
export async function hooksLimited(app: OwnedApp): Promise<void> {
  await saved(app, broker());
  await app.step('a hook that already runs refuses the restore', async () => {
    await breakFirst(app);
    await app.kubectl('delete', 'pod/db-2', '--wait=false');
    await eventually(60_000, async () => {
      const { guards } = await app.plan(RESTORE);
      assert.match(JSON.stringify(guards), /db-2 to stop.*cannot be shortened/);
    });
    // The command can fail, because the container exits.
    await app.kubectl('exec', 'db-2', '--', 'sh', '-c', 'kill 1').catch(String);
    await eventually(120_000, async () => {
      const path = '{.metadata.deletionTimestamp}{.status.phase}';
      const state = await app.kubectl('get', 'pod/db-2', `-o=jsonpath=${path}`);
      assert.equal(state, 'Running');
    });
  });
  await app.step('a restore kills the hooks that wait', async () => {
    const id = await app.start(RESTORE);
    await app.backend.editPlans(
      '"graceLimitSeconds":600',
      '"graceLimitSeconds":30',
    );
    await app.reached(id, SWAP);
    const sentence = await untilWaiting(app);
    const { state, why } = await app.reached(id);
    assert.equal(state, 'done', why);
    await app.assertNoTrace();
    await assertHas(app, 'saved');
    return sentence;
  });
  await app.step("so do the plan's commands", async () => {
    await write(app, 'later');
    await breakFirst(app);
    const { script, steps } = await eventually(60_000, async () => {
      const plan = await app.plan(RESTORE);
      const commands = plan.steps.slice(0, -1).flatMap(it => it.commands);
      assert.match(commands.join(), /db-0 db-1 db-2 \S+ --grace-period=600/);
      return { script: commands.join(' &&\n'), steps: plan.steps };
    });
    await app.run.kubectl.script(
      script.replace('--grace-period=600', '--grace-period=10'),
      480_000,
    );
    await followExpectations(app, steps);
    await app.assertNoTrace();
    await assertHas(app, 'saved');
  });
  await endHooks(app);
}

export async function namespaceDeletedInSwap(app: OwnedApp): Promise<void> {
  const { namespace } = app.ref;
  const volumes = async () =>
    (await app.run.kubectl.get(['pv'])).filter(
      it => it.spec.claimRef?.namespace === namespace,
    );
  await saved(app, broker());
  await app.step('the run names what is left, and how to free it', async () => {
    await breakFirst(app);
    const id = await app.start(RESTORE);
    await app.reached(id, SWAP);
    await untilWaiting(app);
    await app.kubectl('delete', 'namespace', namespace, '--wait=false');
    // Kubernetes deletes the pods first. Until the Lease follows, the swap continues.
    await app.kubectl('delete', 'leases', '--all');
    const { state, why = '' } = await app.reached(id);
    assert.equal(state, 'needs-person', why);
    assert.match(why, /being deleted.*cannot finish/);

    await endHooks(app);
    await app.kubectl(
      'wait',
      'pod/db-1',
      'pod/db-2',
      '--for=delete',
      '--timeout=2m',
    );
    assert.equal(
      (await app.kubectl('get', 'pvc', '-o=name')).split('\n').length,
      3,
    );
    await app.run.kubectl.script(/`(kubectl .*)`/.exec(why)![1]);
    // Kubernetes would check again after half of the pods' grace period, unless the namespace changes.
    await app
      .kubectl('annotate', 'namespace', namespace, 'check=now')
      .catch(String);
    await app.kubectl(
      'wait',
      `namespace/${namespace}`,
      '--for=delete',
      '--timeout=170s',
    );
    const left = (await volumes()).map(it => it.metadata.name);
    assert.equal(left.filter(it => why.includes(it)).length, 6);
    return why;
  });
  await endHooks(app);
  for (const { metadata, status } of await volumes()) {
    // Only a released volume is deleted with its data, so a reserved one gets a PVC that is gone.
    const spec = {
      persistentVolumeReclaimPolicy: 'Delete',
      ...(status.phase === 'Available' && { claimRef: { uid: 'gone' } }),
    };
    await app.kubectl(
      'patch',
      `pv/${metadata.name}`,
      `-p=${JSON.stringify({ spec })}`,
    );
  }
}
