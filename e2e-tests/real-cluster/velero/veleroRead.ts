import assert from 'node:assert/strict';
import { manifest, readRbac } from '../cluster/manifest';
import { EXPANDABLE, missingStorage } from '../cluster/prerequisites';
import { playAsOwner } from '../disasters/disastersSurvived';
import { OwnedApp } from '../disasters/OwnedApp';
import { Skip } from '../Report';
import { Run } from '../Run';
import { eventually } from '../settle';
import { REAL_STORIES, VELERO } from './realVelero';
import { classChoice, cronJob, restoreOfDeleted, shows } from './stories';
import { CASES, CLAIM, VELERO_CRDS, veleroObjects } from './veleroObjects';

const veleroOf = (run: Run) => `${run.prefix}-velero`;

async function deploy(app: OwnedApp): Promise<void> {
  const labels = { app: 'files' };
  const container = {
    name: 'shell',
    image: 'busybox:1.36',
    command: ['sleep', '365d'],
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
  };
  const claim = {
    storageClassName: EXPANDABLE,
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '64Mi' } },
  };
  await app.apply([
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'files' },
      spec: {
        serviceName: 'files',
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: { terminationGracePeriodSeconds: 1, containers: [container] },
        },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
      },
    },
  ]);
  await app.ready();
}

function annotate(app: OwnedApp, object: string, pair: string) {
  return app.kubectl(
    'annotate',
    '--overwrite',
    object,
    `stateful-apps.io/${pair}`,
  );
}

function play(name: string, app: OwnedApp): Promise<void> {
  const { state, reason, isIntolerant } = CASES[name];
  return app.step(`is ${state}`, async () => {
    await deploy(app);
    if (!isIntolerant)
      await annotate(app, 'statefulset/files', 'tolerates-file-copy=true');
    const uid = await app.kubectl(
      'get',
      `pvc/${CLAIM}`,
      '-o=jsonpath={.metadata.uid}',
    );
    await app.run.kubectl.apply(
      manifest(
        veleroObjects(name, app.ref.namespace, uid, await classChoice(app.run)),
      ),
      veleroOf(app.run),
    );
    return shows(app, state, reason);
  });
}

async function lost(app: OwnedApp): Promise<void> {
  await play('files-copied', app);
  await app.step('a loss names the Backup', async () => {
    await app.kubectl('delete', `pvc/${CLAIM}`, 'pod/files-0');
    await eventually(90_000, async () => {
      const { verdict, protection } = await app.view();
      assert.match(verdict.sentence, /Velero backup files-copied-1 has/);
      assert.equal(protection?.restores?.[0].steps.length, 3);
    });
  });
}

async function deleted(app: OwnedApp): Promise<void> {
  await play('data-moved', app);
  await app.step('the remains name the Backup', async () => {
    await app.kubectl('delete', 'namespace', app.ref.namespace);
    const { steps } = await restoreOfDeleted(app);
    assert.match(
      steps[0].command,
      /--from-backup data-moved-1 [^]*datadownloads/,
    );
  });
}

/** Kubernetes runs the Jobs, so the CronJob's status is real. */
function schedule(app: OwnedApp, command: string, claimName?: string) {
  const container = {
    name: 'dump',
    image: 'busybox:1.36',
    command: ['sh', '-c', command],
    volumeMounts: claimName && [{ name: 'dumps', mountPath: '/dumps' }],
  };
  const appNode = {
    labelSelector: { matchLabels: { app: 'files' } },
    topologyKey: 'kubernetes.io/hostname',
  };
  const pod = {
    containers: [container],
    ...(claimName && {
      volumes: [{ name: 'dumps', persistentVolumeClaim: { claimName } }],
      affinity: {
        podAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [appNode],
        },
      },
    }),
  };
  return app.apply([cronJob('dump', '@every 20s', pod)]);
}

async function deployDumped(app: OwnedApp, command: string, claim?: string) {
  await deploy(app);
  await schedule(app, command, claim);
  await annotate(app, 'cronjob/dump', 'copy-location=remote');
  await annotate(app, 'statefulset/files', 'backup-cronjob=dump');
}

async function dumped(app: OwnedApp): Promise<void> {
  await app.step('a CronJob that succeeds protects the app', async () => {
    await deployDumped(app, 'true');
    const reason = await shows(app, 'protected', /CronJob dump succeeded/);
    assert.equal((await app.view()).protection?.isStated, true);
    return reason;
  });
  await app.step('one that fails is failing', async () => {
    await schedule(app, 'false');
    return shows(app, 'failing', /CronJob dump failed/);
  });
}

async function dumpedNearby(app: OwnedApp): Promise<void> {
  await app.step('a dump on a PVC is not known to be remote', async () => {
    const spec = {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '64Mi' } },
    };
    const metadata = { name: 'dumps' };
    await app.apply([
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec },
    ]);
    await deployDumped(app, 'date >/dumps/last', 'dumps');
    return shows(app, 'unknown', /dumps/);
  });
  await app.step("on the app's node, it is local", async () => {
    await annotate(app, 'cronjob/dump', 'copy-location=node');
    return shows(app, 'local', /node/);
  });
  await app.step('it is failing once its PVC is deleted', async () => {
    await app.kubectl('delete', 'pvc/dumps', '--wait=false');
    // Finished pods hold the PVC.
    await app.kubectl('delete', 'jobs', '--all');
    return shows(app, 'failing', /dumps/);
  });
}

async function allowReading(run: Run, namespace: string): Promise<object[]> {
  const role = await readRbac(run.checkout, 'velero.yaml', {
    'namespace: backstage': `namespace: ${run.prefix}-accounts`,
    'stateful-apps-read': `${run.prefix}-read`,
  });
  await run.kubectl.apply(manifest(role), namespace);
  return [{ statefulApps: { velero: { namespaces: [namespace] } } }];
}

async function playWritten(run: Run): Promise<void> {
  const { kubectl } = run;
  const crds = { input: manifest(VELERO_CRDS) };
  await kubectl.run(['create', '-f', '-'], crds);
  try {
    await kubectl.run(['wait', '--for=condition=Established', '-f', '-'], crds);
    await kubectl.run(['create', 'namespace', veleroOf(run)]);
    const stories = Object.keys(CASES).map(name => [
      name,
      (app: OwnedApp) => play(name, app),
    ]);
    await playAsOwner(
      run,
      [
        {
          ...Object.fromEntries(stories),
          'files-copied': lost,
          'data-moved': deleted,
          cronjob: dumped,
          'dump-nearby': dumpedNearby,
        },
      ],
      await allowReading(run, veleroOf(run)),
    );
  } finally {
    await kubectl.run(['delete', '-f', '-'], crds);
  }
}

/** The stories' Backups stay until they expire, after two hours. */
async function playReal(run: Run): Promise<void> {
  const { kubectl, prefix } = run;
  try {
    await playAsOwner(run, [REAL_STORIES], await allowReading(run, VELERO));
  } finally {
    const remove = ['-n', VELERO, 'delete', '--ignore-not-found'];
    const names = Object.keys(REAL_STORIES).map(it => `${prefix}-${it}`);
    await kubectl.run([...remove, 'schedules.velero.io', ...names]);
    await kubectl.run([...remove, 'role,rolebinding', `${prefix}-read-velero`]);
  }
}

/** Reads each app's protection as a plain owner. If the cluster has no Velero, its objects are written in its place. */
export async function veleroRead(run: Run): Promise<void> {
  const { kubectl, prefix, storage } = run;
  const lack = missingStorage(storage, 'snapshots');
  if (lack) {
    await run.report.check('velero', () => Promise.reject(new Skip(lack)));
    return;
  }
  const { code } = await kubectl.try(['get', 'crd', 'backups.velero.io']);
  const [{ provisioner }] = await kubectl.get([`sc/${storage.storageClass}`]);
  const snapshotClass = {
    apiVersion: 'snapshot.storage.k8s.io/v1',
    kind: 'VolumeSnapshotClass',
    metadata: {
      name: prefix,
      annotations: { 'stateful-apps.io/copy-location': 'storage' },
    },
    driver: provisioner,
    deletionPolicy: 'Delete',
  };
  await kubectl.apply(manifest([snapshotClass]));
  try {
    await (code === 0 ? playReal(run) : playWritten(run));
  } finally {
    await kubectl.run(['delete', 'volumesnapshotclass', prefix]);
  }
}
