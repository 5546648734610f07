import assert from 'node:assert/strict';
import type { RepairRequest } from '@stateful-apps/backstage-plugin-common';
import { barePod } from '../cluster/compliant';
import { eventually } from '../settle';
import {
  assertHas,
  chart,
  PDB,
  RESTORE,
  restoreByCommands,
  saved,
  write,
} from './charts';
import { OwnedApp } from './OwnedApp';

const DELETING = {
  persistentVolumeClaimRetentionPolicy: {
    whenDeleted: 'Delete',
    whenScaled: 'Delete',
  },
};

/** Puts the next unscheduled pod of that name on a node, as the scheduler does in a narrow race. */
async function bind(app: OwnedApp, name: string, node: string): Promise<void> {
  const input = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name },
    target: { name: node },
  });
  const create = [
    '-n',
    app.ref.namespace,
    'create',
    '--validate=false',
    '-f',
    '-',
  ];
  await eventually(90_000, () => app.run.kubectl.run(create, { input }), 200);
}

function avoidingReplicas(topologyKey: string): object {
  const term = { topologyKey, labelSelector: PDB.spec.selector };
  return {
    affinity: {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [term],
      },
    },
  };
}

/** Three replicas with required anti-affinity, of which neither a pod nor a PVC is left. */
export async function keptApart(app: OwnedApp): Promise<void> {
  const apart = (replicas: number) =>
    chart(
      { replicas, ...DELETING },
      {},
      avoidingReplicas('kubernetes.io/hostname'),
    );
  const enforce = (level: string) =>
    app.kubectl(
      'label',
      '--overwrite',
      'namespace',
      app.ref.namespace,
      `pod-security.kubernetes.io/enforce=${level}`,
    );
  const toZero = async () => {
    await app.apply(apart(0));
    await eventually(
      90_000,
      async () =>
        assert.equal(await app.kubectl('get', 'pods,pvc', '-o=name'), ''),
      2_000,
    );
  };
  await saved(app, apart(3));
  await app.step(
    'the scheduler places the volumes, under Pod Security restricted',
    async () => {
      await app.kubectl('delete', 'statefulset/db', '--cascade=foreground');
      await toZero();
      await enforce('restricted');
      assert.doesNotMatch(
        await app.operate(await app.recommended('VolumeLost')),
        /not mounted beforehand/,
      );
      await enforce('privileged');
      await app.apply(apart(3));
      await assertHas(app, 'saved');
    },
  );
  await app.step('the printed commands restore missing PVCs', async () => {
    await toZero();
    await restoreByCommands(app);
    await app.apply(apart(3));
    await assertHas(app, 'saved');
  });
  await app.step("the status's command frees a misplaced pod", async () => {
    const manual = {
      updateStrategy: { type: 'OnDelete', rollingUpdate: null },
    };
    await app.kubectl(
      'patch',
      'statefulset/db',
      '-p',
      JSON.stringify({
        spec: { ...manual, template: { spec: { schedulerName: 'none' } } },
      }),
    );
    await app.kubectl('delete', 'pod/db-1');
    const node = await app.kubectl(
      'get',
      'pod/db-0',
      '-o=jsonpath={.spec.nodeName}',
    );
    await bind(app, 'db-1', node);
    await app.kubectl('rollout', 'undo', 'statefulset/db');
    await app.kubectl('delete', 'pod/db-0');
    const command = await eventually(90_000, async () => {
      const { verdict, identities } = await app.view();
      assert.match(identities[0].sentence, /db-1 .* cannot be mounted/);
      return verdict.next!.command!;
    });
    await app.run.kubectl.script(command, 60_000);
    await app.kubectl(
      'patch',
      'statefulset/db',
      '-p',
      'spec: {updateStrategy: {type: RollingUpdate}}',
    );
    await assertHas(app, 'saved');
  });
  await app.step('a full pod quota does not stop a restore', async () => {
    await write(app, 'later');
    await app.kubectl('create', 'quota', 'pods', '--hard=pods=3');
    assert.match(await app.operate(RESTORE), /exceeded quota/);
    await assertHas(app, 'saved');
  });
}

/** A replica's new pod gets a node that cannot mount its restored or rescued volume. */
export async function misplaced(app: OwnedApp): Promise<void> {
  await saved(app, chart({ replicas: 1 }));
  const whileMisplacing = async <T>(work: () => Promise<T>): Promise<T> => {
    const home = await app.kubectl(
      'get',
      'pod/db-0',
      '-o=jsonpath={.spec.nodeName}',
    );
    const nodeName = (await app.workers()).find(it => it !== home)!;
    // This pod keeps the scheduler from placing the replica first.
    const blocker: Record<string, any> = barePod('blocker', {
      image: 'busybox',
      command: ['sleep', '600'],
    });
    Object.assign(
      blocker.spec,
      { nodeName },
      avoidingReplicas('kubernetes.io/os'),
    );
    await app.apply([blocker]);
    const [result] = await Promise.all([
      work(),
      bind(app, 'db-0', nodeName).then(() =>
        app.kubectl('delete', 'pod/blocker', '--now'),
      ),
    ]);
    await assertHas(app, 'saved');
    return result;
  };
  const assertRescheduled = async (request: RepairRequest) =>
    assert.match(
      await whileMisplacing(() => app.operate(request)),
      /Deleting pod db-0, which cannot start/,
    );
  await app.step('the restore has the pod scheduled again', () =>
    assertRescheduled(RESTORE),
  );
  await app.step('the rescue has the pod scheduled again', async () => {
    const claim = 'data-db-0';
    await app.kubectl('delete', `pvc/${claim}`, '--wait=false');
    await assertRescheduled({ repair: 'rescue-claim', claim });
  });
  await app.step(
    "the restore's printed steps say how to reschedule it",
    async () => {
      await write(app, 'later');
      await whileMisplacing(() => restoreByCommands(app));
    },
  );
}
