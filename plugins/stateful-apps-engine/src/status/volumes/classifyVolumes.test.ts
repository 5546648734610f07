import { loadFixture } from '../../__fixtures__';
import { annotated, chartApp, service } from '../../__testUtils__/chartApp';
import { summarizeApp } from '../../common';
import { assessApp } from '../assessApp';

/** Each volume's use, with `?` for a guess. */
function usesOf(shape) {
  const [{ volumes }] = assessApp(chartApp(shape), 1).identities;
  return volumes
    .map(
      it =>
        `${it.name}: ${it.holdsData ? 'data' : (it.content ?? 'unused')}${it.isGuess ? '?' : ''}`,
    )
    .join(', ');
}

describe('where the data is', () => {
  it.each([
    [
      'scratch space beside a PVC',
      { emptyDirs: { tmp: '/var/run/db', home: '/home/db' } },
      'data: data, tmp: scratch?, home: scratch?',
    ],
    [
      'one emptyDir at several paths',
      { emptyDirs: { 'empty-dir': ['/tmp', '/opt/db/conf', '/opt/db/logs'] } },
      'data: data, empty-dir: scratch?',
    ],
    [
      'a write-ahead log beside a PVC',
      { emptyDirs: { wal: '/wal' } },
      'data: data, wal: maybe-data?',
    ],
    [
      'a service mesh',
      { emptyDirs: { 'istio-data': '/var/lib/istio/data' } },
      'data: data, istio-data: scratch?',
    ],
    [
      'only temporary files',
      { claims: {}, emptyDirs: { tmp: '/tmp' } },
      'tmp: scratch?, container file system: maybe-data',
    ],
    [
      'only an emptyDir for data',
      { claims: {}, emptyDirs: { v: '/data' } },
      'v: data?',
    ],
    [
      'a PVC for backups only',
      { claims: { backups: '/backups' }, emptyDirs: { v: '/data' } },
      'backups: data, v: data?',
    ],
    [
      'a PVC that nothing mounts',
      { claims: { data: [] } },
      'data: unused, container file system: maybe-data',
    ],
    [
      'a block device',
      {
        claims: { data: [] },
        container: { volumeDevices: [{ name: 'data' }] },
      },
      'data: data',
    ],
    [
      "the host's time zone",
      {
        emptyDirs: { tz: '/etc/localtime' },
        pod: { volumes: [{ name: 'tz', hostPath: {} }] },
      },
      'data: data, tz: scratch?',
    ],
    [
      'a flag for the directory',
      {
        image: 'prom/prometheus:v3',
        claims: {},
        emptyDirs: { v: '/v' },
        container: { args: ['--storage.tsdb.path=/v'] },
      },
      'v: data',
    ],
    [
      'a PVC beside the directory',
      { image: 'postgres:16' },
      '/var/lib/postgresql/data: data?, data: data',
    ],
    [
      'PGDATA on the PVC',
      { image: 'postgres:16', env: { PGDATA: '/data/pg' } },
      'data: data',
    ],
    [
      "a PVC above the image's VOLUME",
      { image: 'postgres:16', claims: { data: '/var/lib/postgresql' } },
      '/var/lib/postgresql/data: data?, data: data',
    ],
    [
      'the layout of PostgreSQL 18',
      { image: 'postgres:18', claims: { data: '/var/lib/postgresql' } },
      'data: data',
    ],
    [
      'an emptyDir above the PVC',
      {
        image: 'mirror.example/bitnami/elasticsearch',
        claims: { data: '/bitnami/elasticsearch/data' },
        emptyDirs: { v: '/bitnami/elasticsearch' },
      },
      'data: data, v: scratch?',
    ],
    [
      'a role without data',
      {
        image: 'elasticsearch',
        env: { 'node.roles': 'ingest' },
        claims: {},
        emptyDirs: { data: '/data' },
      },
      'data: scratch?',
    ],
    [
      'a sidecar without data',
      {
        sidecars: [{ name: 'cache', image: 'memcached' }],
        claims: {},
        emptyDirs: { data: '/data' },
      },
      'data: data?',
    ],
    [
      'a transaction log',
      { emptyDirs: { logs: '/var/lib/zookeeper/log' } },
      'data: data, logs: maybe-data?',
    ],
    [
      'a PVC named like scratch space',
      { claims: { config: '/config' }, emptyDirs: { tmp: '/tmp' } },
      'config: data, tmp: scratch?',
    ],
    [
      'a database as a sidecar',
      { sidecars: [{ name: 'redis', image: 'redis' }] },
      'data: data',
    ],
    [
      'a PVC at the directory of PostgreSQL 18',
      {
        image: 'postgres:18',
        claims: { data: '/var/lib/postgresql/18/docker' },
      },
      'data: data',
    ],
  ])('follows from %s', (_, shape, uses) => {
    expect(usesOf(shape)).toBe(uses);
  });

  it.each([
    ['none', 'data: data, tmp: scratch'],
    [' None\n', 'data: data, tmp: scratch'],
    ['tmp', 'data: data, tmp: data'],
    ['["data", "tmp"]', 'data: data, tmp: data'],
    ['- data\n- TMP', 'data: data, tmp: data'],
  ])('follows the annotation %j, except for a PVC', (value, uses) => {
    expect(
      usesOf({
        emptyDirs: { tmp: '/tmp' },
        metadata: annotated('data-volumes', value),
      }),
    ).toBe(uses);
  });

  it.each(['dta', '', 'none, data'])(
    'ignores and reports the annotation %j',
    value => {
      const shape = {
        claims: {},
        emptyDirs: { data: '/data' },
        metadata: annotated('data-volumes', value),
      };
      expect(usesOf(shape)).toBe('data: data?');
      expect(assessApp(chartApp(shape), 1).verdict.sentence).toMatch(
        /is not applied: .*volumes: data/,
      );
    },
  );

  it("is always Consul's data directory", () => {
    const inputs = loadFixture('consul-no-volume');
    inputs.statefulSet.workload = { dataVolumes: [] };
    expect(summarizeApp(assessApp(inputs, 1)).storage).toBe(
      'dies-with-container',
    );
  });

  it.each([
    [{ emptyDirs: { tmp: '/tmp' } }, 'dies-with-node'],
    [{ emptyDirs: { wal: '/wal' } }, 'unknown'],
    [{ claims: {} }, 'dies-with-container'],
    [{ claims: {}, metadata: annotated('data-volumes', 'none') }, 'not-data'],
  ])('gives %j the storage %s', (shape, storage) => {
    expect(summarizeApp(assessApp(chartApp(shape), 1)).storage).toBe(storage);
  });
});
