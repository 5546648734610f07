// Writes format-8.json. Runs on the released code: see ../__fixtures__/README.md.
import { mockServices } from '@backstage/backend-test-utils';
import {
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_ENTITY,
  ANNOTATION_EXPECTED_OWNER,
} from '@stateful-apps/backstage-plugin-common';
import {
  loadFixture,
  memberInputs,
  withSnapshots,
} from '@stateful-apps/engine/testUtils';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { BackupDriver } from '../../__testUtils__/BackupDriver';
import { eventually } from '../../gateway/__testUtils__/gatewayUtils';
import { DatabaseHistoryStore } from '../../records/DatabaseHistoryStore';
import { HistoryRecorder } from '../../records/HistoryRecorder';
import { Recreations } from '../../status/Recreations';
import {
  dumpTables,
  identifiersOf,
  OWNED_ENTITY,
  seeSnapshots,
} from './snapshot';

jest.setTimeout(600_000);

/** Creates an app, and deletes it once the backend knows it. */
async function deleteAnApp(stage: BackupDriver) {
  const labels = { app: 'gone' };
  stage.world.store.create('statefulsets', {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: {
      name: 'gone',
      namespace: 'course',
      annotations: { [ANNOTATION_EXPECTED_OWNER]: 'user:default/shop' },
    },
    spec: {
      replicas: 1,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
      },
    },
  });
  await stage.pass(20_000);
  stage.world.store.delete('statefulsets', 'course', 'gone');
  await stage.until(() =>
    stage.knex('known_apps').whereNotNull('settled_at').first(),
  );
}

/** Replaces all PVCs of an app that has a member health provider. */
async function loseAMajority({ knex }: BackupDriver) {
  const store = new DatabaseHistoryStore(knex);
  const logger = mockServices.logger.mock();
  const recorder = new HistoryRecorder({ store, logger });
  const inputs = memberInputs();
  const { uid } = inputs.statefulSet;
  inputs.ref = { ...inputs.ref, name: 'members' };
  await new Promise(resolve => recorder.open(inputs.ref, uid, resolve));
  recorder.observe({ ...inputs, ...recorder.of(uid) });
  for (const claim of inputs.claims) {
    claim.uid += '-new';
    claim.volumeName = `pvc-${claim.uid}`;
    claim.creationTimestamp = inputs.now;
  }
  recorder.observe({ ...inputs, ...recorder.of(uid) });
  await eventually(
    async () => (await store.load(inputs.ref.cluster, uid)).memberRecord?.lost,
    'the loss in the database',
  );
}

it('records a database of format 8 and its backup store', async () => {
  const stage = await BackupDriver.start({
    data: 'claim',
    entities: [OWNED_ENTITY],
  });
  stage.annotate(ANNOTATION_ENTITY, 'component:default/consul');
  stage.annotate(ANNOTATION_BACKUP_SCHEDULE, '6h');
  await stage.put('app/kept', 'released');
  await stage.until(async () => (await stage.list()).items.length > 0);
  const { backupId } = await stage.backUp();
  await stage.api(`/backups/${backupId}/rehearsals`, {});
  await stage.until(async () => {
    const rehearsal = await stage.knex('backup_rehearsals').first();
    return !rehearsal.running_app && !rehearsal.pod;
  });
  await stage.put('app/kept', 'changed');
  await stage.repair({ repair: 'restore', backup: backupId });
  await stage.verdict('Healthy');
  await stage.repair({ repair: 'refresh-volume', ordinal: 1 });
  await stage.verdict('Healthy');
  await deleteAnApp(stage);

  const answers = {};
  for (const path of ['/history', '/timeline', '/repairs', '/backups']) {
    answers[path] = (await stage.api(path)).body;
  }
  const downloads = {};
  const [{ id }] = answers['/repairs'].repairs;
  const { backups } = (await stage.api(`/repairs/${id}/backups`)).body;
  for (const path of [
    `/backups/${backupId}/download`,
    ...backups.map(({ name }) => `/repairs/${id}/backups/${name}`),
  ]) {
    const { body } = await stage.api(path);
    downloads[path] = createHash('sha256').update(body).digest('hex');
  }

  // The upgrade interrupts a restart before it has deleted a pod.
  const request = { repair: 'restart' };
  const { body: plan } = await stage.api('/repair-plan?repair=restart');
  const identifiers = identifiersOf(stage);
  await stage.knex.raw(
    "create trigger hold before insert on repair_steps begin select raise(abort, 'held'); end",
  );
  const { body: running } = await stage.api('/repairs', {
    request,
    planId: plan.id,
    expiresAt: plan.expiresAt,
    name: stage.set,
    acceptsLoss: true,
    reason: 'A test.',
  });
  await stage.backends[0].stop();
  expect(identifiersOf(stage)).toEqual(identifiers);

  // The practice cluster has no recreated StatefulSet, so these rows belong to another app.
  const other = { cluster: 'practice', namespace: 'course', name: 'other' };
  const recreations = new Recreations(stage.knex);
  const recreation = await recreations.announce(id, {
    ...loadFixture('consul-no-volume'),
    ref: other,
  });
  await recreations.claim(other, recreation, 'second-uid');

  // Nor has it an open incident, a provider or VolumeSnapshots.
  const at = '2027-01-01T00:00:00.000Z';
  await stage.knex('alerts').insert({
    ...{ kind: 'status', subject: 'practice second-uid', state: 'delivered' },
    ...{
      told: 'needs-person QuorumLost',
      scope: `practice/course/other:${at}`,
    },
    ...{ recipients: '["group:default/shop"]', is_digest: false },
    ...{ at, seen_at: at, version: '' },
  });
  await loseAMajority(stage);
  await seeSnapshots(
    stage.knex,
    withSnapshots(loadFixture('web-two-identities')),
    ['group:default/shop'],
  );

  const files = readdirSync(stage.directory, {
    recursive: true,
    withFileTypes: true,
  })
    .filter(it => it.isFile())
    .map(it => join(it.parentPath, it.name));
  const recording = {
    at: new Date(stage.now()).toISOString(),
    identifiers,
    backupId,
    runningId: running.id,
    migrations: await stage.knex('knex_migrations').orderBy('id').pluck('name'),
    tables: await dumpTables(stage.knex),
    store: Object.fromEntries(
      files.map(it => [
        relative(stage.directory, it),
        readFileSync(it, 'base64'),
      ]),
    ),
    answers,
    downloads,
  };
  writeFileSync(
    join(__dirname, '../__fixtures__/format-8.json'),
    `${JSON.stringify(recording)}\n`,
  );
  await stage.stop();
});
