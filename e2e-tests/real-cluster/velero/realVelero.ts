import {
  buildApp,
  parseNginxInput,
  ToolRestore,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { setRules } from '../cluster/admissionRules';
import { manifest } from '../cluster/manifest';
import { OwnedApp } from '../disasters/OwnedApp';
import { postgresManifest } from '../disasters/postgres';
import { FOR_MANUAL_POD } from '../documented';
import { eventually } from '../settle';
import { classChoice, cronJob, restoreOfDeleted, shows } from './stories';

export const VELERO = 'velero';

/** An app with rows on the volume of its first replica. */
interface Data {
  deploy(app: OwnedApp): Promise<void>;
  claim: string;
  /** Shell commands for the app's first pod. */
  write(row: string): string;
  read: string;
  /** Prints something if the volume at `/data` holds the row `newer`. */
  findNewer: string;
}

const psql = (query: string) => `psql -U postgres -qtAc "${query}"`;

const POSTGRES: Data = {
  deploy: async app => app.apply(await postgresManifest(app)),
  claim: 'data-postgres-0',
  write: row =>
    psql(
      `create table if not exists t (r text); insert into t values ('row-${row}'); checkpoint`,
    ),
  read: psql('select r from t'),
  findNewer: 'grep -rl row-newer /data/pgdata/base',
};

const NGINX: Data = {
  async deploy(app) {
    const level = 'pod-security.kubernetes.io/enforce=restricted';
    await app.kubectl('label', 'namespace', app.ref.namespace, level);
    const input = { ...app.ref, name: 'web', podSecurity: 'restricted' };
    await app.apply(buildApp(parseNginxInput(input)).objects);
  },
  claim: 'html-web-0',
  write: row => `echo row-${row} >>/usr/share/nginx/html/rows`,
  read: 'cat /usr/share/nginx/html/rows',
  findNewer: 'grep -l row-newer /data/rows',
};

const UNPRIVILEGED = {
  runAsUser: 999,
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
};

function busybox(command: string, more: object = {}) {
  return {
    name: 'shell',
    image: 'busybox:1.36',
    command: ['sh', '-c', command],
    securityContext: UNPRIVILEGED,
    ...more,
  };
}

/** What must not start a second time. The worker's PVC is not lost, so it must not be restored. */
function bystanders(storageClassName?: string): object[] {
  const labels = { app: 'worker' };
  const volumeMounts = [{ name: 'spool', mountPath: '/spool' }];
  const spec = {
    terminationGracePeriodSeconds: 1,
    containers: [busybox('date >/spool/a; sleep 365d', { volumeMounts })],
    volumes: [{ name: 'spool', persistentVolumeClaim: { claimName: 'spool' } }],
  };
  return [
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'spool' },
      spec: {
        storageClassName,
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '64Mi' } },
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'worker' },
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec },
      },
    },
    cronJob('mailer', '* * * * *', { containers: [busybox('true')] }),
  ];
}

const sh = (app: OwnedApp, script: string) =>
  eventually(
    120_000,
    () => app.kubectl('exec', `${app.ref.name}-0`, '--', 'sh', '-c', script),
    3_000,
  );

/** Creates a Schedule with the namespace's name, and waits for its first Backup. */
async function backUp(app: OwnedApp, template: object, hasClass = true) {
  const { kubectl } = app.run;
  const { namespace: name } = app.ref;
  const annotations = hasClass ? await classChoice(app.run) : {};
  const schedule = {
    apiVersion: 'velero.io/v1',
    kind: 'Schedule',
    metadata: { name, annotations },
    spec: {
      schedule: '0 3 * * *',
      template: { includedNamespaces: [name], ttl: '2h', ...template },
    },
  };
  await kubectl.apply(manifest([schedule]), VELERO);
  await kubectl.script(
    `velero -n ${VELERO} backup create --from-schedule ${name} --wait`,
    600_000,
  );
}

async function follow(
  app: OwnedApp,
  { steps, claims }: ToolRestore,
): Promise<void> {
  const { kubectl } = app.run;
  const [fill, swap, cleanUp] = steps.map(it => it.command);
  const [, scratch] = /scratch=(\S+)/.exec(fill)!;
  await kubectl.script(fill, 900_000);
  await assert.rejects(kubectl.script(fill), /exists\. To start again/);
  const found = await kubectl.get(['-n', scratch, 'all,pvc,secrets']);
  const others = found.filter(it => it.kind !== 'Pod');
  assert.deepEqual(
    others.map(it => it.metadata.name),
    claims.toSorted(),
  );
  const containers = found.flatMap(({ spec }) => [
    ...(spec.containers ?? []),
    ...(spec.initContainers ?? []),
  ]);
  for (const { image } of containers) assert.match(image, /velero|^pause$/);
  // The second run must change nothing.
  await kubectl.script(`${swap}\n${swap}\n${cleanUp}`, 600_000);
}

async function protect(app: OwnedApp, data: Data, template: object) {
  const { kubectl, storage } = app.run;
  await setRules(kubectl, app.ref.namespace, FOR_MANUAL_POD);
  await data.deploy(app);
  await app.apply(
    bystanders(data === POSTGRES ? storage.storageClass : undefined),
  );
  await app.ready();
  await app.kubectl('rollout', 'status', 'deployment/worker');
  await sh(app, data.write('saved'));
  await backUp(app, template);
  return shows(app, 'protected', /Velero backup/);
}

async function claimLost(app: OwnedApp, data: Data, template: object) {
  const worker = () =>
    app.kubectl(
      'get',
      'pods',
      '-l=app=worker',
      '-o=jsonpath={..uid} {..restartCount}',
    );
  await app.step('is protected', () => protect(app, data, template));
  await app.step('the printed steps bring a lost PVC back', async () => {
    const before = await worker();
    await app.kubectl('delete', `pvc/${data.claim}`, `pod/${app.ref.name}-0`);
    await app.ready();
    await sh(app, data.write('newer'));
    const restore = await eventually(90_000, async () => {
      const { protection, verdict } = await app.view();
      return protection?.restores?.[0] ?? assert.fail(verdict.sentence);
    });
    await follow(app, restore);
    await app.ready();
    assert.equal(await sh(app, data.read), 'row-saved');
    assert.equal(await worker(), before);
    await app.assertNoTrace();
  });
  await app.step('the loss ends', () =>
    eventually(90_000, async () => {
      const { verdict, protection } = await app.view();
      assert.equal(protection?.restores, undefined);
      assert.doesNotMatch(verdict.sentence, /Velero|empty/);
      return `${verdict.sentence} ${protection?.state}: ${protection?.reason}`;
    }),
  );
  await app.step('the replaced volume has the newer row', async () => {
    const names = await app.kubectl('get', 'pvc', '-o=name');
    const [claimName] = /[\w-]+-replaced-v\w{6}/.exec(names)!;
    const container = busybox(data.findNewer, {
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
      ...(data === POSTGRES && { securityContext: {} }),
    });
    const spec = {
      restartPolicy: 'Never',
      containers: [container],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
    };
    await app.apply([
      { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'reader' }, spec },
    ]);
    await app.kubectl(
      'wait',
      'pod/reader',
      '--for=jsonpath={.status.phase}=Succeeded',
      '--timeout=2m',
    );
  });
}

async function namespaceLost(app: OwnedApp, data: Data, template: object) {
  const labels = () =>
    app.kubectl(
      'get',
      `namespace/${app.ref.namespace}`,
      '-o=jsonpath={.metadata.labels}',
    );
  await app.step('is protected', () => protect(app, data, template));
  await app.step('the printed steps bring a lost namespace back', async () => {
    const before = await labels();
    await app.kubectl('delete', 'namespace', app.ref.namespace);
    await follow(app, await restoreOfDeleted(app));
    assert.equal(await labels(), before);
    await data.deploy(app);
    await app.ready();
    assert.equal(await sh(app, data.read), 'row-saved');
  });
}

const FILES = { defaultVolumesToFsBackup: true };
const SLIM = { excludedResources: ['persistentvolumes', 'secrets'] };

/** The stories for a cluster on which Velero runs, with CSI support and its node agent. */
export const REAL_STORIES: Record<string, (app: OwnedApp) => Promise<void>> = {
  csi: app => claimLost(app, POSTGRES, {}),
  files: app => claimLost(app, NGINX, { ...FILES, ...SLIM }),
  // The mover's restore requires a provisioner that refuses a PVC with a selector, which not every test cluster has.
  mover: app =>
    app.step('is protected', () =>
      protect(app, POSTGRES, { snapshotMoveData: true }),
    ),
  'csi-gone': app => namespaceLost(app, POSTGRES, {}),
  'files-gone': app => namespaceLost(app, NGINX, FILES),
  'no-class': app =>
    app.step('a Backup without a VolumeSnapshotClass is failing', async () => {
      await POSTGRES.deploy(app);
      await app.ready();
      await backUp(app, {}, false);
      return shows(app, 'failing', /Velero/);
    }),
};
