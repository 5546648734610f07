import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setUp } from './__testUtils__/setUp.mjs';

const BACKUPS = '-n shop --features backups --write';
const UNSTATED = /location is not stated.*--backup-location/;

const own = store => ({
  'app-config.yaml': `statefulApps: { backups: { store: ${store} } }`,
});

test('a location is added to an installation, and stays until the store changes', t => {
  const { config, connect } = setUp(t);
  const store = () => config().statefulApps.backups.store;
  assert.match(connect(`${BACKUPS} --backup-store /b`).stdout, UNSTATED);

  connect('--add --backup-location Storage --write');
  assert.doesNotMatch(connect('--backup-store /b --write').stdout, UNSTATED);
  assert.deepEqual(store(), {
    type: 'local',
    directory: '/b',
    copyLocation: 'storage',
  });

  assert.match(connect('--backup-store /c --write').stdout, UNSTATED);
  assert.equal(store().copyLocation, undefined);
});

test("states the location of the user's own store", t => {
  const { config, connect } = setUp(t, own('{ directory: /b }'));
  connect(`${BACKUPS} --backup-location remote`);
  assert.deepEqual(config().statefulApps.backups.store, {
    copyLocation: 'remote',
  });
});

test("needs no location for Amazon S3, or if the user's config has one", t => {
  const bucket = 'type: awsS3, bucketName: b';
  for (const [store, isUnstated] of [
    [`{ ${bucket} }`, false],
    [`{ ${bucket}, endpoint: 'http://minio.minio:9000' }`, true],
    ['{ directory: /b, copyLocation: node }', false],
  ]) {
    const { stdout } = setUp(t, own(store)).connect(BACKUPS);
    assert.equal(UNSTATED.test(stdout), isUnstated, store);
  }
});

test("with Velero, names the annotation for its bucket's location", t => {
  assert.match(
    setUp(t).connect('-n shop --features velero --velero-namespace dr').stdout,
    /-n dr annotate backupstoragelocation .*copy-location=/,
  );
});
