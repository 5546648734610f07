import { TestDatabases } from '@backstage/backend-test-utils';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { readDoc, startExporter } from './__testUtils__/startExporter';

jest.setTimeout(240_000);

const databases = TestDatabases.create({ disableDocker: true });
const ids = databases.eachSupportedId().flat();
const id = ids.find(it => it.startsWith('POSTGRES')) ?? ids[0];
const hasPrometheus = !spawnSync('promtool', ['--version']).error;
const OWNER = 'group:default/shop';
const SCRAPE_SECONDS = 20;

describe(`two replicas on ${id}`, () => {
  let stage;
  const exporters = [];
  /** Each series' value by the number of the scrape. */
  const series = new Map();
  let scrapes = 0;
  let started = 0;
  let lostAt;

  async function addExporter() {
    exporters.push({
      ...(await startExporter('documented')),
      instance: started++,
    });
  }
  async function scrape(times) {
    for (const end = scrapes + times; scrapes < end; scrapes++) {
      await stage.pass(SCRAPE_SECONDS * 1000);
      for (const { scrape: read, instance } of exporters) {
        for (const { name, labels, value } of (await read()).series) {
          const key = `${name}{${Object.entries({ ...labels, instance }).map(
            ([label, text]) => `${label}="${text}"`,
          )}}`;
          series.set(key, { ...series.get(key), [scrapes]: value });
        }
      }
    }
  }
  async function replaceOldest(meanwhile = async () => {}) {
    await stage.backends[0].stop();
    await exporters.shift().stop();
    await meanwhile();
    await addExporter();
    await stage.addBackend();
    await scrape(1);
  }
  const timeline = async () => (await stage.api('/timeline')).body.items;

  beforeAll(async () => {
    await addExporter();
    stage = await BackupDriver.start({
      knex: await databases.init(id),
      prepare: it => it.annotate('stateful-apps.io/expected-owner', OWNER),
    });
    await addExporter();
    await stage.addBackend();
    await scrape(2);
  });
  afterAll(async () => {
    await stage.stop();
    for (const it of exporters) await it.stop();
  });

  it('add no event and send nothing in five rolling restarts', async () => {
    const before = await stage.knex('timeline_entries').orderBy('id');
    for (let replaced = 0; replaced < 10; replaced++) await replaceOldest();

    expect(await stage.knex('timeline_entries').orderBy('id')).toEqual(before);
    expect(stage.notifications).toEqual([]);
  });

  it('report a quorum loss during a restart once', async () => {
    lostAt = scrapes;
    await replaceOldest(() => stage.killPods(1, 2));
    await replaceOldest();
    await scrape(11);

    expect(stage.notifications).toHaveLength(1);
    expect(
      (await timeline()).filter(it => it.state === 'needs-person'),
    ).toHaveLength(1);
  });

  // This test needs promtool, so it is skipped without Prometheus.
  (hasPrometheus ? it : it.skip)(
    'page once, until the app is deleted (requires Prometheus)',
    async () => {
      const deletedAt = scrapes;
      stage.world.store.delete('statefulsets', 'course', stage.set);
      await scrape(2);
      const firing = `ALERTS{alertstate="firing",k8s_statefulset_name="${stage.set}"}`;
      const at = (number, expr, labels) => ({
        eval_time: `${number * SCRAPE_SECONDS}s`,
        expr,
        exp_samples: labels ? [{ labels, value: 1 }] : [],
      });
      const test = {
        interval: `${SCRAPE_SECONDS}s`,
        input_series: [...series].map(([key, values]) => ({
          series: key,
          values: Array.from(
            { length: scrapes },
            (_, number) => values[number] ?? 'stale',
          ).join(' '),
        })),
        promql_expr_test: [
          at(lostAt, `count_over_time(${firing}[1h])`),
          at(
            deletedAt,
            `count by (alertname, owner) (last_over_time(${firing}[1h]))`,
            `{alertname="StatefulAppActionRequired",owner="${OWNER}"}`,
          ),
          at(
            deletedAt + 1,
            `stateful_apps_app_state{k8s_statefulset_name="${stage.set}"}`,
          ),
          at(deletedAt + 11, firing),
        ],
      };
      const file = join(stage.directory, 'test.json');
      writeFileSync(
        join(stage.directory, 'alerts.yaml'),
        readDoc('prometheus/alerts.yaml'),
      );
      writeFileSync(
        file,
        JSON.stringify({
          rule_files: ['alerts.yaml'],
          evaluation_interval: test.interval,
          tests: [test],
        }),
      );
      const { stdout, stderr } = spawnSync(
        'promtool',
        ['test', 'rules', file],
        { encoding: 'utf8' },
      );

      // eslint-disable-next-line jest/no-standalone-expect -- the rule does not recognize a conditional `it`
      expect(stdout + stderr).toContain('SUCCESS');
    },
  );
});
