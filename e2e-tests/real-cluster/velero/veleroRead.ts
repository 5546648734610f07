import {
  LeftoverClaimsView,
  ProtectionState,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { manifest, readRbac } from '../cluster/manifest';
import { EXPANDABLE, missingStorage } from '../cluster/prerequisites';
import { playAsOwner } from '../disasters/disastersSurvived';
import { OwnedApp } from '../disasters/OwnedApp';
import { Skip } from '../Report';
import { Run } from '../Run';
import { eventually } from '../settle';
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

function shows(app: OwnedApp, state: ProtectionState, reason: RegExp) {
  return eventually(60_000, async () => {
    const { protection } = await app.view();
    assert.match(protection?.reason ?? '', reason);
    assert.equal(protection?.state, state);
    return protection.reason;
  });
}

function play(name: string, app: OwnedApp): Promise<void> {
  const { state, reason } = CASES[name];
  return app.step(`is ${state}`, async () => {
    await deploy(app);
    const uid = await app.kubectl(
      'get',
      `pvc/${CLAIM}`,
      '-o=jsonpath={.metadata.uid}',
    );
    await app.run.kubectl.apply(
      manifest(veleroObjects(name, app.ref.namespace, uid)),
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
    await eventually(90_000, async () => {
      const view = (await app.backend.api.get(
        `/api/stateful-apps/leftover-claims?${new URLSearchParams({ ...app.ref })}`,
      )) as LeftoverClaimsView;
      assert.match(
        view.deleted?.restores?.[0].steps[0].command ?? '',
        /--from-backup data-moved-1 --include-namespaces \S+ --wait$/,
      );
    });
  });
}

/** Kubernetes runs the Jobs, so the CronJob's status is real. */
async function dumped(app: OwnedApp): Promise<void> {
  const schedule = (command: string) => {
    const containers = [
      { name: 'dump', image: 'busybox:1.36', command: [command] },
    ];
    const template = {
      metadata: {},
      spec: { restartPolicy: 'Never', containers },
    };
    const job = {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: {
        name: 'dump',
        annotations: { 'stateful-apps.io/copy-location': 'remote' },
      },
      spec: {
        schedule: '@every 20s',
        jobTemplate: { spec: { backoffLimit: 0, template } },
      },
    };
    return app.apply([job]);
  };
  await app.step('a CronJob that succeeds protects the app', async () => {
    await schedule('true');
    await deploy(app);
    await app.kubectl(
      'annotate',
      'statefulset/files',
      'stateful-apps.io/backup-cronjob=dump',
    );
    return shows(app, 'protected', /CronJob dump succeeded/);
  });
  await app.step('one that fails is failing', async () => {
    await schedule('false');
    return shows(app, 'failing', /CronJob dump failed/);
  });
}

/** Writes Velero's objects in its place, and reads each app's protection as a plain owner. */
export async function veleroRead(run: Run): Promise<void> {
  const { kubectl, checkout, prefix } = run;
  const isInstalled =
    (await kubectl.try(['get', 'crd', 'backups.velero.io'])).code === 0;
  const lack = isInstalled
    ? 'The cluster has Velero, whose CRDs would refuse these objects.'
    : missingStorage(run.storage, 'snapshots');
  if (lack) {
    await run.report.check('velero', () => Promise.reject(new Skip(lack)));
    return;
  }
  const crds = { input: manifest(VELERO_CRDS) };
  await kubectl.run(['create', '-f', '-'], crds);
  try {
    await kubectl.run(['wait', '--for=condition=Established', '-f', '-'], crds);
    await kubectl.run(['create', 'namespace', veleroOf(run)]);
    const role = await readRbac(checkout, 'velero.yaml', {
      'namespace: backstage': `namespace: ${prefix}-accounts`,
      'stateful-apps-read': `${prefix}-read`,
    });
    await kubectl.apply(manifest(role), veleroOf(run));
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
        },
      ],
      [{ statefulApps: { velero: { namespaces: [veleroOf(run)] } } }],
    );
  } finally {
    await kubectl.run(['delete', '-f', '-'], crds);
  }
}
