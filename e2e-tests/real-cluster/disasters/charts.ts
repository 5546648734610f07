import { RepairRequest } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { RULES, setRules } from '../cluster/admissionRules';
import { EXPANDABLE } from '../cluster/prerequisites';
import { eventually } from '../settle';
import { OwnedApp } from './OwnedApp';

const labels = { app: 'db' };
const selector = { matchLabels: labels };
const CLAIM = {
  storageClassName: EXPANDABLE,
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '64Mi' } },
};
export const PEERS = {
  env: [{ name: 'PEERS', value: 'db-0.db,db-1.db,db-2.db' }],
};
export const PDB = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'db' },
  spec: { maxUnavailable: 1, selector },
};
export const RESTORE = {
  repair: 'restore-volumes',
  snapshot: 'first',
} as const;
const SERVE = 'exec httpd -f -p 8080';

export function chart(
  spec: object,
  container: object = {},
  pod: object = {},
): object[] {
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'db' },
      spec: {
        clusterIP: 'None',
        publishNotReadyAddresses: true,
        selector: labels,
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'db' },
      spec: {
        serviceName: 'db',
        replicas: 3,
        podManagementPolicy: 'Parallel',
        selector,
        template: {
          metadata: { labels },
          spec: {
            terminationGracePeriodSeconds: 1,
            containers: [
              {
                name: 'db',
                image: 'busybox',
                command: ['sh', '-c', SERVE],
                readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 3 },
                volumeMounts: [{ name: 'data', mountPath: '/data' }],
                ...container,
              },
            ],
            ...pod,
          },
        },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: CLAIM }],
        ...spec,
      },
    },
  ];
}

async function inEachPod(app: OwnedApp, script: string): Promise<void> {
  await app.ready();
  await eventually(
    60_000,
    async () => {
      for (const pod of (
        await app.kubectl('get', 'pods', '-l=app=db', '-o=name')
      ).split('\n'))
        await app.kubectl('exec', pod, '--', 'sh', '-c', script);
    },
    3_000,
  );
}
export const write = (app: OwnedApp, text: string) =>
  inEachPod(app, `echo ${text} $HOSTNAME >/data/file; sync -f /data`);
export const assertHas = (app: OwnedApp, text: string) =>
  inEachPod(app, `grep -x "${text} $HOSTNAME" /data/file`);

export function saved(app: OwnedApp, objects: object[]): Promise<void> {
  return app.step('a snapshot is taken', async () => {
    await app.apply(objects);
    await write(app, 'saved');
    await app.operate({ repair: 'snapshot-volumes', name: 'first' });
    await write(app, 'later');
  });
}

async function undo(app: OwnedApp): Promise<RepairRequest> {
  const { leftoverClaims } = await eventually(30_000, () => app.view());
  return { ...RESTORE, snapshot: leftoverClaims[0].replacedIn! };
}

/** Deletes each pod with the event that the plan's steps name, until the StatefulSet is ready. */
export function followExpectations(
  app: OwnedApp,
  steps: Array<{ expects?: string }>,
): Promise<void> {
  const [, event] = /the event "(.+?)", delete the pod/.exec(
    steps.map(it => it.expects).join(),
  )!;
  const get = (...args: string[]) =>
    app.run.kubectl.get(['-n', app.ref.namespace, ...args]);
  return eventually(300_000, async () => {
    const events = await get('events', '--field-selector=reason=FailedMount');
    for (const { metadata } of await get('pods')) {
      const isMisplaced = events.some(
        ({ involvedObject, message }: Record<string, any>) =>
          involvedObject.uid === metadata.uid && message.includes(event),
      );
      if (isMisplaced) await app.kubectl('delete', `pod/${metadata.name}`);
    }
    await app.kubectl(
      'rollout',
      'status',
      'statefulset',
      app.ref.name,
      '--timeout=5s',
    );
  });
}

export async function restoreByCommands(app: OwnedApp): Promise<void> {
  const { steps } = await eventually(
    60_000,
    async () => {
      const plan = await app.plan(RESTORE);
      assert.deepEqual(
        plan.guards.filter(it => it.outcome !== 'pass'),
        [],
      );
      return plan;
    },
    2_000,
  );
  // `set -e` ignores a failure inside an && list.
  const run = (some: typeof steps) =>
    app.run.kubectl.script(
      some.flatMap(it => it.commands).join(' &&\n'),
      300_000,
    );
  const settled =
    steps.findIndex(it => it.action?.type === 'settle-volumes') + 1;
  await run(steps.slice(0, settled));
  await followExpectations(app, steps);
  await run(steps.slice(settled));
  await app.assertNoTrace();
}

/** A quorum under a PDB, with the snapshots of one run of snapscheduler. */
export async function scheduledQuorum(app: OwnedApp): Promise<void> {
  await app.step('all members are restored', async () => {
    await app.apply([PDB, ...chart({}, PEERS)]);
    await write(app, 'saved');
    await app.apply(
      [0, 1, 2].map(it => ({
        apiVersion: 'snapshot.storage.k8s.io/v1',
        kind: 'VolumeSnapshot',
        metadata: {
          name: `data-db-${it}-hourly-202601010400`,
          labels: {
            'snapscheduler.backube/schedule': 'hourly',
            'snapscheduler.backube/when': '202601010400',
          },
        },
        spec: { source: { persistentVolumeClaimName: `data-db-${it}` } },
      })),
    );
    await app.kubectl(
      'wait',
      'volumesnapshot',
      '--all',
      '--for=jsonpath={.status.readyToUse}=true',
      '--timeout=2m',
    );
    await write(app, 'later');
    const { guards } = await app.plan({
      ...RESTORE,
      snapshot: 'data-db-1-hourly-202601010400',
    });
    await app.operate(guards[0].next![0]);
    await assertHas(app, 'saved');
  });
  await app.step(
    'the restore is undone, and the PDB is unchanged',
    async () => {
      await app.operate(await undo(app));
      await assertHas(app, 'later');
      assert.equal(
        await app.kubectl(
          'get',
          'pdb/db',
          '-o=jsonpath={.metadata.generation}',
        ),
        '1',
      );
    },
  );
}

/** A member with data starts only once a peer exists, which `OrderedReady` prevents. */
export async function orderedQuorum(app: OwnedApp): Promise<void> {
  // DNS remembers the old peer for 30 seconds.
  const wait =
    'test ! -e /data/file || { sleep 35; until nslookup db-1.$(hostname -d) | grep -q ^Name; do sleep 3; done; }';
  const ordered = (more = {}) =>
    chart(
      { podManagementPolicy: 'OrderedReady', ...more },
      { ...PEERS, command: ['sh', '-c', `${wait}; ${SERVE}`] },
    );
  const restore = async (request: RepairRequest) => {
    await app.start(request);
    const command = await eventually(
      300_000,
      async () => {
        const { sentence, next } = (await app.view()).verdict;
        assert.match(sentence, /waiting for a majority/);
        return next!.command!;
      },
      3_000,
    );
    const { kubectl } = app.run;
    const follow = () =>
      kubectl.script(
        `saved=$(mktemp -d); trap 'rm -r "$saved"' EXIT; cd "$saved" && ${command}`,
        300_000,
      );
    if (request === RESTORE) {
      // The command orphans the pods, so it stops at its dry run until that rule is lifted.
      await assert.rejects(follow(), new RegExp(RULES.owners.message));
      await setRules(kubectl, app.ref.namespace, { owners: 'off' });
    }
    await follow();
  };
  await saved(app, ordered());
  await app.step("the status's command ends the deadlock", async () => {
    await restore(RESTORE);
    await assertHas(app, 'saved');
  });
  await app.step(
    'the restore is undone, and the manifest still applies',
    async () => {
      await restore(await undo(app));
      await assertHas(app, 'later');
      await app.apply(ordered({ replicas: 2 }));
      await app.assertNoTrace();
    },
  );
}

/** A PVC that the pod template names, and that Helm owns. */
export async function namedClaim(app: OwnedApp): Promise<void> {
  const release = (version: string) => [
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: {
        name: 'files',
        labels: { version },
        annotations: { 'meta.helm.sh/release-name': 'db' },
      },
      spec: CLAIM,
    },
    ...chart(
      { replicas: 1, volumeClaimTemplates: undefined },
      {},
      {
        volumes: [
          { name: 'data', persistentVolumeClaim: { claimName: 'files' } },
        ],
      },
    ),
  ];
  let version = 1;
  const check = (name: string, text: string, restore: () => Promise<unknown>) =>
    app.step(name, async () => {
      await restore();
      await assertHas(app, text);
      assert.match(
        await app.kubectl(
          'get',
          'pvc/files',
          '-o=jsonpath={.metadata.annotations}{.metadata.labels}',
        ),
        /release-name.*version/,
      );
      await app.apply(release(`v${++version}`));
    });
  await saved(app, release('v1'));
  await check('it is restored, and a new release applies', 'saved', () =>
    app.operate(RESTORE),
  );
  await check('the restore is undone', 'later', async () =>
    app.operate(await undo(app)),
  );
  await check('the printed commands restore it', 'saved', () =>
    restoreByCommands(app),
  );
  await check('it is restored after its deletion', 'saved', async () => {
    await app.kubectl('delete', 'pvc/files', 'pod/db-0');
    await app.operate(await app.recommended('VolumeLost'));
  });
}
