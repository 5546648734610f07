import { ANNOTATION_BACKUP_SCHEDULE } from '@stateful-apps/backstage-plugin-common';
import { parseDocument } from 'yaml';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import {
  expectTable,
  readDoc,
  startExporter,
} from './__testUtils__/startExporter';

jest.setTimeout(115_000);

const CONSUL = {
  k8s_cluster_name: 'practice',
  k8s_namespace_name: 'course',
  k8s_statefulset_name: 'consul-persistent',
};

describe('metrics of a backend on the practice cluster', () => {
  let stage;
  let exporter;

  beforeAll(async () => {
    exporter = await startExporter('documented');
    stage = await BackupDriver.start({ data: 'claim' });
  });
  afterAll(async () => {
    await stage.stop();
    await exporter.stop();
  });

  /** Steps the clock until a series has the value, and returns that scrape. */
  const until = (name, labels, value) =>
    stage.until(async () => {
      const scrape = await exporter.scrape();
      return scrape.values(name, labels)[0] === value && scrape;
    }, 400_000);

  it('reports live watches, the apps by state and the failure tolerance', async () => {
    const scrape = await until('apps', { state: 'unknown' }, 0);
    const sets = stage.world.store.list('statefulsets');

    expect(scrape.values('gateway_up')).toEqual([1]);
    expect(scrape.values('clusters')).toEqual([1]);
    expect(scrape.values('cluster_up')).toEqual([1]);
    expect(scrape.values('watch_age_seconds')).toEqual([0]);
    expect(scrape.sum('watches', { state: 'live' })).toBeGreaterThan(1);
    expect(scrape.sum('watches', { state: 'live' })).toBe(
      scrape.sum('watches'),
    );
    expect(scrape.sum('apps')).toBe(sets.length);
    expect(scrape.sum('apps', { state: 'healthy' })).toBeGreaterThan(0);
    expect(scrape.values('failure_tolerance', CONSUL)).toEqual([1]);
    expect(scrape.sum('probes_total')).toBeGreaterThan(0);
    expect(scrape.values('probe_errors_total', { error_type: 'tls' })).toEqual([
      0,
    ]);
    const named = scrape.series
      .filter(it => !/^stateful_apps_app_(state|protection)$/.test(it.name))
      .flatMap(it => it.labels.k8s_statefulset_name ?? []);
    expect(sets.map(it => it.metadata.name)).toContain('web');
    expect(named).not.toContain('web');
  });

  it('has exactly the documented metrics and labels, and those of the alerts', async () => {
    const { series, help } = await exporter.scrape();
    const scraped = Object.fromEntries(
      series.map(({ name, labels: { otel_scope_name, ...labels } }) => [
        name,
        Object.keys(labels).sort(),
      ]),
    );
    const shorten = labels =>
      labels
        .map(label => `\`${label}\``)
        .sort((a, b) => b.includes('k8s') - a.includes('k8s'))
        .join(', ')
        .replace(`\`${Object.keys(CONSUL).join('`, `')}\``, 'app')
        .replace('`k8s_cluster_name`', 'cluster');
    expectTable(
      ['Metric', 'Labels', 'Value'],
      Object.keys(scraped)
        .sort()
        .map(name => [`\`${name}\``, shorten(scraped[name]), help.get(name)]),
    );

    const alerts = parseDocument(readDoc('prometheus/alerts.yaml'));
    const [{ rules }] = alerts.toJS().groups;
    const list = alerts.getIn(['groups', 0, 'rules']);
    // The parser gives the first rule's comment to the list.
    const conditionOf = position =>
      (position === 0 ? list : list.items[position]).commentBefore.trim();
    expectTable(
      ['Alert', 'Condition', 'For'],
      rules.map((it, at) => [`\`${it.alert}\``, conditionOf(at), it.for]),
    );
    for (const rule of rules) {
      const names = rule.expr.match(/stateful_apps_\w+/g);
      expect(Object.keys(scraped)).toEqual(expect.arrayContaining(names));
      expect(names.flatMap(name => scraped[name])).toEqual(
        expect.arrayContaining(JSON.stringify(rule).match(/k8s_\w+/g) ?? []),
      );
    }
  });

  it('reports a schedule that never succeeded, and then the age of the backup', async () => {
    let scrape = await exporter.scrape();
    expect(scrape.values('backup_ok', CONSUL)).toEqual([-1]);

    stage.onSnapshot = answer => ({ ...answer, status: 403 });
    stage.annotate(ANNOTATION_BACKUP_SCHEDULE, '0 0 1 1 *');
    await until('backup_ok', CONSUL, 0);
    expect((await stage.backUp()).state).toBe('failed');
    await stage.pass(10_000);
    scrape = await exporter.scrape();
    expect(scrape.values('backup_ok', CONSUL)).toEqual([0]);
    expect(scrape.values('backup_age_seconds', CONSUL)).toEqual([-1]);

    stage.onSnapshot = undefined;
    await stage.backUp();
    await until('backup_ok', CONSUL, 1);
    const { lastAt } = (await stage.list()).status;
    scrape = await exporter.scrape();
    expect(scrape.values('backup_age_seconds', CONSUL)).toEqual([
      (stage.now() - Date.parse(lastAt)) / 1000,
    ]);
  });

  it('answers while the database hangs, and stops calling backups ok', async () => {
    const [age] = (await exporter.scrape()).values(
      'backup_age_seconds',
      CONSUL,
    );
    const { client } = stage.knex;
    const connect = client.acquireConnection.bind(client);
    const outage = Promise.withResolvers();
    client.acquireConnection = () => outage.promise.then(connect);
    try {
      await stage.pass(310_000, 500);
      const scrape = await until('failure_tolerance', CONSUL, 1);

      expect(scrape.values('backup_ok', CONSUL)).toEqual([0]);
      expect(scrape.sum('backup_age_seconds', CONSUL)).toBeGreaterThan(
        age + 300,
      );
    } finally {
      outage.resolve();
    }
    await until('backup_ok', CONSUL, 1);
  });

  it('reports no app as healthy or tolerant while the API server is silent', async () => {
    const { faults } = stage.cluster;
    const ends = [
      faults.stallWatches(),
      faults.onRequests({ matches: { resource: 'statefulsets' }, status: 504 }),
    ];
    try {
      const scrape = await until('cluster_up', {}, 0);

      expect(scrape.sum('watch_age_seconds')).toBeGreaterThan(20);
      expect(scrape.sum('apps', { state: 'unknown' })).toBe(
        stage.world.store.list('statefulsets').length,
      );
      expect(scrape.sum('apps', { state: 'healthy' })).toBe(0);
      expect(scrape.values('failure_tolerance', CONSUL)).toEqual([-1]);
    } finally {
      for (const end of ends) end();
    }
    await until('failure_tolerance', CONSUL, 1);
  });

  it('counts a repair once across two replicas, starting from 0', async () => {
    const done = { repair: 'restart-pod', outcome: 'done' };
    const second = await startExporter('documented');
    const replica = await stage.addBackend();
    const scrapeBoth = () => Promise.all([exporter.scrape(), second.scrape()]);
    try {
      for (const scrape of await scrapeBoth()) {
        expect(scrape.values('repairs_total', done)).toEqual([0]);
      }
      const run = await stage.repair({ repair: 'restart-pod', ordinal: 1 });
      await stage.pass(5_000);
      const scrapes = await scrapeBoth();

      expect(run.state).toBe('done');
      const sums = labels =>
        scrapes.map(it => it.sum('repairs_total', labels)).sort();
      expect(sums(done)).toEqual([0, 1]);
      expect(sums({})).toEqual([0, 1]);
    } finally {
      await replica.stop();
      await second.stop();
    }
  });

  it('counts a refused probe once, however many requests it has', async () => {
    const end = stage.cluster.faults.onRequests({
      matches: { subresource: 'proxy' },
      status: 403,
    });
    try {
      const before = await until('failure_tolerance', CONSUL, -1);
      await stage.pass(70_000, 500);
      const after = await exporter.scrape();
      const increase = (name, labels) =>
        after.sum(name, labels) - before.sum(name, labels);
      const refused = increase('probe_errors_total', {
        error_type: 'forbidden',
      });

      expect(refused).toBeGreaterThan(0);
      expect(refused).toBeLessThanOrEqual(increase('probes_total'));
    } finally {
      end();
    }
    await until('failure_tolerance', CONSUL, 1);
  });

  it('reports no failure tolerance while a server is down', async () => {
    const [{ spec }] = await stage.pods();
    await stage.act({ kind: 'node', node: spec.nodeName, verb: 'power-cut' });
    try {
      const scrape = await until('failure_tolerance', CONSUL, 0);
      expect(scrape.values('cluster_up')).toEqual([1]);
    } finally {
      await stage.act({ kind: 'node', node: spec.nodeName, verb: 'start' });
    }
    await until('failure_tolerance', CONSUL, 1);
  });

  it('drops the series of a deleted app', async () => {
    expect((await exporter.scrape()).values('backup_ok', CONSUL)).toHaveLength(
      1,
    );
    stage.world.store.delete('statefulsets', 'course', stage.set);
    const { series } = await until('backup_ok', CONSUL, undefined);

    const names = series.map(it => it.labels.k8s_statefulset_name);
    expect(names).not.toContain(stage.set);
    expect(names).toContain('consul');
  });
});
