// Writes format-4-operations.json. Runs on the released code: see ../__fixtures__/README.md.
import { parseConsulInput } from '@stateful-apps/backstage-plugin-common';
import { planRepair } from '@stateful-apps/engine/operations';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { BackupDriver } from '../../__testUtils__/BackupDriver';
import { FakeRepairGateway } from '../../__testUtils__/FakeRepairGateway';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { startExecutor } from '../../__testUtils__/startExecutor';
import { DatabaseRepairJournal } from '../../operations/journal/DatabaseRepairJournal';
import { nodeIdsOf, PROBE_MARKER, uidsOf } from './operations';
import { dumpTables } from './snapshot';

jest.setTimeout(900_000);

const CLAIMS = 'persistentvolumeclaims';
const APPS = ['probed', 'renewed', 'cancelled', 'running'];
const claimSpec = {
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
};

let stage;
let store;

const api = async (app, path, body?) =>
  (await stage.api(path, body, { app })).body;

const manifestOf = ({ metadata, status: _, ...object }) => {
  const { name, namespace, labels, annotations } = metadata;
  return { ...object, metadata: { name, namespace, labels, annotations } };
};

async function approve(app, request): Promise<string> {
  const query = new URLSearchParams(request);
  if (request.settings) query.set('settings', JSON.stringify(request.settings));
  let last;
  return stage
    .until(async () => {
      last = await api(app, `/repair-plan?${query}`);
      if (!last.steps?.length) return undefined;
      last = await api(app, '/repairs', {
        request,
        planId: last.id,
        expiresAt: last.expiresAt,
        name: app,
        acceptsLoss: true,
        acceptsRisks: last.risks?.map(({ code }) => code),
        reason: 'A test.',
      });
      return last.id;
    }, 90_000)
    .catch(() => {
      throw new Error(`${query}: ${JSON.stringify(last)}`);
    });
}

const ended = (app, id) =>
  stage.until(async () => {
    const run = await api(app, `/repairs/${id}`);
    return run.endedAt && run;
  }, 3_600_000);

async function complete(app, request) {
  const { state, why } = await ended(app, await approve(app, request));
  expect({ state, why }).toEqual({ state: 'done', why });
}

async function createConsul(name, input = {}) {
  const request = parseConsulInput({
    cluster: 'practice',
    namespace: 'course',
    name,
    antiAffinity: { type: 'preferred' },
    image: 'hashicorp/consul:1.22',
    gossipEncryption: false,
    tls: false,
    acls: false,
    ...input,
  });
  expect(await api(name, '/../../../../create', request)).toMatchObject({
    outcome: 'done',
  });
}

/** Restores a replaced volume, which swaps volumes as a VolumeSnapshot's restore does. */
async function restoreVolumes() {
  const labels = { app: 'probed' };
  const volumeMounts = [{ name: 'data', mountPath: '/data' }];
  store.create('statefulsets', {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: {
      name: 'probed',
      namespace: 'course',
      annotations: { 'stateful-apps.io/kind': 'other' },
    },
    spec: {
      replicas: 1,
      serviceName: 'probed',
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'db', image: 'nginx', volumeMounts }] },
      },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }],
    },
  });
  await stage.pass(30_000);
  const key = 'volume.kubernetes.io/selected-node';
  const { annotations } = store.get(CLAIMS, 'course', 'data-probed-0').metadata;
  store.create(CLAIMS, {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name: 'data-probed-0-replaced-v1',
      namespace: 'course',
      annotations: { [key]: annotations[key] },
    },
    spec: claimSpec,
  });
  await complete('probed', {
    repair: 'restore-volumes',
    snapshot: 'replaced-v1',
  });
}

/** Restarts a pod whose successor fails its readiness probe. */
async function restartIntoFailingProbe(): Promise<string> {
  store.update('statefulsets', 'course', 'probed', ({ spec }) => {
    spec.template.spec.containers[0].readinessProbe = {
      exec: { command: ['sh', '-c', `echo AUTH ${PROBE_MARKER}; exit 1`] },
    };
    spec.updateStrategy = { type: 'OnDelete' };
  });
  await stage.pass(5_000);
  return approve('probed', { repair: 'restart-pod', ordinal: 0 });
}

/** Starts an update, and returns when it has replaced one server. */
async function beginUpdate(app) {
  const before = uidsOf(stage, [app]);
  const settings = { resources: { limits: { memory: '1Gi' } } };
  const id = await approve(app, { repair: 'update', settings });
  const [pod] = await stage.until(() =>
    Object.entries(uidsOf(stage, [app])).find(
      ([name, uid]) => uid !== before[name],
    ),
  );
  return { id, replaced: [pod] };
}

/** This stage's storage takes no VolumeSnapshots, so these runs use a fake gateway. */
async function runSnapshotOperations() {
  const inputs = withSnapshots(loadFixture('web-two-identities'));
  const { knex } = stage;
  const gateway = new FakeRepairGateway(inputs);
  const clock = new ManualClock(stage.now());
  const journal = new DatabaseRepairJournal(knex);
  const { executor } = startExecutor({ knex, gateway, inputs, clock });
  const runs = [];
  for (const request of [
    { repair: 'snapshot-volumes', name: 'new' },
    { repair: 'delete-snapshot', snapshot: 'first' },
  ]) {
    const plan = planRepair(inputs, request);
    const approvedAt = new Date(clock.now()).toISOString();
    let run = await journal.add(
      approvedRun(inputs, { request, plan, approvedAt, reason: 'A test.' }),
    );
    while (run.state === 'running') {
      for (const [key, object] of gateway.objects) {
        if (key.startsWith('volumesnapshots'))
          object.status = { readyToUse: true };
      }
      await clock.advance(100);
      run = await journal.find(inputs.ref, run.id);
    }
    runs.push(run);
  }
  await executor.stop();
  return runs;
}

it('records finished, cancelled and running operations', async () => {
  stage = await BackupDriver.start({
    async seed({ cluster }) {
      // The repair role alone cannot change PersistentVolumes.
      cluster.tokens.repair = cluster.tokens.admin;
    },
  });
  store = stage.world.store;
  await stage.backends[0].stop();
  const snapshotRuns = await runSnapshotOperations();
  expect(snapshotRuns).not.toEqual([]);
  await stage.addBackend();
  await stage.verdict('Healthy');

  await createConsul('renewed', { tls: true });
  await createConsul('cancelled');
  await createConsul('running');
  await restoreVolumes();
  const probedId = await restartIntoFailingProbe();
  await complete('renewed', { repair: 'renew-certificate' });
  await complete('renewed', {
    repair: 'upgrade',
    image: 'hashicorp/consul:1.22.5',
  });
  await complete('renewed', { repair: 'roll-back' });
  await ended('probed', probedId);

  // Without Secrets, so the servers of `renewed` do not start in a test.
  const objects = [
    'serviceaccounts',
    'roles',
    'rolebindings',
    'services',
    'poddisruptionbudgets',
    'statefulsets',
  ].flatMap(resource =>
    store
      .list(resource, 'course')
      .filter(({ metadata }) => APPS.some(it => metadata.name.startsWith(it)))
      .map(object => [resource, manifestOf(object)]),
  );
  const nodeIds = await nodeIdsOf(stage);
  const cancelled = await beginUpdate('cancelled');
  await api('cancelled', `/repairs/${cancelled.id}/cancel`, {});
  await ended('cancelled', cancelled.id);
  await stage.pass(30_000);

  const answers = {};
  for (const app of APPS) {
    answers[app] = {};
    for (const path of ['/history', '/timeline', '/repairs']) {
      answers[app][path] = await api(
        app,
        path === '/timeline' ? `${path}?limit=200` : path,
      );
    }
  }
  const running = await beginUpdate('running');
  await stage.backends[0].stop();

  const recording = {
    at: new Date(stage.now()).toISOString(),
    identifiers: { ...uidsOf(stage, APPS), ...nodeIds },
    runIds: { probed: probedId, cancelled: cancelled.id, running: running.id },
    objects,
    changes: Object.entries({ cancelled, running }).map(
      ([app, { replaced }]) => ({
        set: manifestOf(store.get('statefulsets', 'course', app)),
        replaced,
      }),
    ),
    migrations: await stage.knex('knex_migrations').orderBy('id').pluck('name'),
    tables: await dumpTables(stage.knex),
    answers,
    snapshotRuns,
  };
  writeFileSync(
    join(__dirname, '../__fixtures__/format-4-operations.json'),
    `${JSON.stringify(recording)}\n`,
  );
  await stage.stop();
});
