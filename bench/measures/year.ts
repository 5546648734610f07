import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { deflateSync } from 'node:zlib';
import { fetchText } from '../backend/clients';
import { CLUSTER, VIEWED_APP } from '../backend/config';
import { signIn } from '../backend/tabs';
import { Options } from '../options';
import { percentile } from '../results/percentile';
import { counted, Result } from '../results/Result';
import { Backend, Rig } from '../Rig';
import { untilReady } from '../untilReady';
import { coldStart, settledHeap } from './coldStart';

const REQUESTS = 31;
const APP = `apps/${CLUSTER}/${VIEWED_APP}/consul`;

/** The routes that a page polls. The owner of one app requests those in `OF_OWNER`. */
const ROUTES = [
  'apps',
  `apps?entityRef=component:default/${VIEWED_APP}`,
  'leftover-claims',
  `leftover-claims?cluster=${CLUSTER}&namespace=${VIEWED_APP}&name=gone`,
  `nodes?cluster=${CLUSTER}`,
  'activity',
  APP,
  `${APP}/backups`,
  `${APP}/trends?range=1h`,
  `${APP}/trends?range=7d`,
];
const OF_OWNER = [
  'activity',
  `${APP}/repairs`,
  `${APP}/repair-plan?repair=restart`,
];

/** A plan requires repairs. */
const config = {
  permission: { enabled: true },
  statefulApps: {
    ownership: { fromKubernetesId: true },
    repair: {
      enabled: true,
      backupKey: randomBytes(32).toString('base64'),
      clusters: [
        {
          name: CLUSTER,
          namespaces: ['app-*'],
          serviceAccountToken: 'bench-repair',
        },
      ],
    },
  },
};

/** The samples of an hour in which three replicas were healthy. */
const HOUR = deflateSync(
  JSON.stringify({
    lanes: Object.fromEntries(
      ['app', '0', '1', '2'].map(key => [key, 'h'.repeat(360)]),
    ),
    series: {},
  }),
).toString('hex');

const ago = (days: string) =>
  `strftime('%Y-%m-%dT%H:%M:%fZ', 'now', '-' || (${days}) || ' days')`;

/** The statement that gives each app this many rows. The values can use its columns of `known_apps`, and the row's number `n`. */
function fill(table: string, rows: number, values: Record<string, string>) {
  return `
    with recursive numbers(n) as (select 1 union all select n + 1 from numbers where n < ${rows})
    insert or ignore into ${table} (cluster, namespace, name, ${Object.keys(values).map(it => `"${it}"`)})
    select cluster, namespace, name, ${Object.values(values)} from known_apps cross join numbers`;
}

/** A year with `history.retention: 365d`, a nightly set of three retained snapshots, and an operation each month. */
const YEAR = [
  fill('snapshot_owners', 3 * 365, {
    uid: "'handle:' || lower(hex(randomblob(32)))",
    owners: `'["group:default/team"]'`,
    recorded_at: ago('n / 3'),
  }),
  fill('backup_runs', 365, {
    id: "uid || '-' || n",
    set_uid: 'uid',
    trigger: "'schedule'",
    occasion: ago('n'),
    attempt: '1',
    state: "'succeeded'",
    started_at: ago('n'),
    finished_at: ago('n'),
    backup_id: "'auto-' || n",
  }),
  fill('timeline_entries', 365, {
    at: ago('n'),
    entry: `json_object('at', ${ago('n')}, 'lane', 'cluster', 'reason', 'Scaled', 'sentence', hex(zeroblob(50)), 'evidence', json('[]'))`,
  }),
  fill('identity_changes', 36, {
    set_uid: 'uid',
    ordinal: 'n % 3',
    to_pod_uid: "'pod-' || n",
    at: ago('n * 10'),
    from_incarnation: '(select incarnation from identities limit 1)',
    to_incarnation: '(select incarnation from identities limit 1)',
  }),
];
const REPAIRS = fill('repairs', 12, {
  id: "uid || '-' || n",
  set_uid: 'uid',
  request: `'{"repair":"restart"}'`,
  plan: "json_object('steps', json('[]'), 'guards', json('[]'), 'survivors', json('[]'), 'untouched', json('[]'), 'why', hex(zeroblob(2000)))",
  plan_codes: "'{}'",
  end_codes: "'[]'",
  state: "'done'",
  approved_by: "'user:default/guest'",
  reason: "'A benchmark'",
  approved_at: ago('n * 30'),
  ended_at: ago('n * 30'),
  fence: '1',
  beats: '0',
});
/** Trends are kept for seven days. */
const TRENDS = fill('trend_hours', 7 * 24, {
  hour: 'unixepoch() / 3600 - n',
  samples: `x'${HOUR}'`,
});

/** An empty response is faster whatever the tables hold, so the new database gets the rows that the responses show. */
const SHOWN = [
  `${REPAIRS} where n = 1 or namespace = '${VIEWED_APP}'`,
  `${TRENDS} where namespace = '${VIEWED_APP}'`,
];

/** Waits until the backend has recorded every app, and then runs the statements. */
async function addRows(
  rig: Rig,
  backend: Backend,
  statements: string[],
): Promise<void> {
  using database = new DatabaseSync(
    join(backend.databaseDirectory, 'stateful-apps.sqlite'),
    { timeout: 30_000 },
  );
  await untilReady(120_000, async () => {
    const known = database.prepare('select count(*) n from known_apps').get();
    if (known?.n !== rig.size.apps) throw new Error('An app is not recorded.');
  });
  database.exec(`begin immediate; ${statements.join(';')}; commit;`);
}

/** The requests alternate, so that a busy host slows both backends alike. */
async function medians(backends: Backend[], tokens: string[], route: string) {
  const times = backends.map((): number[] => []);
  for (let request = 0; request < REQUESTS; request++)
    for (const [index, { url }] of backends.entries()) {
      const start = performance.now();
      await fetchText(`${url}/api/stateful-apps/${route}`, tokens[index]);
      times[index].push(performance.now() - start);
    }
  return times.map(it =>
    percentile(
      it.sort((a, b) => a - b),
      0.5,
    ),
  );
}

/** Compares each polled route on a database with a year of rows, and on a new one. */
export function measureYear(options: Options): Promise<Result[]> {
  const { apps, consulApps } = options;
  const settings = { config, users: [VIEWED_APP] };
  const compare = async (rig: Rig, fresh: Backend, aged: Backend) => {
    await coldStart(rig, aged);
    await addRows(rig, fresh, SHOWN);
    await addRows(rig, aged, [...YEAR, REPAIRS, TRENDS]);
    const backends = [fresh, aged];
    const users = await Promise.all(
      backends.map(it => signIn(it.url, VIEWED_APP)),
    );
    const ofOwner = users.map(it => it.token);
    const ofService = backends.map(() => rig.tokens[0]);
    await settledHeap(aged);
    const results: Result[] = [];
    for (const [index, route] of [...OF_OWNER, ...ROUTES].entries()) {
      const isOwner = index < OF_OWNER.length;
      const tokens = isOwner ? ofOwner : ofService;
      const [before, after] = await medians(backends, tokens, route);
      console.log(
        `# ${route}: ${before.toFixed(1)}, then ${after.toFixed(1)} ms`,
      );
      results.push({
        id: 'B24',
        size: counted(apps, 'StatefulSet'),
        measure: `time of ${route.replace(APP, '<app>').replace(/=(?!1h|7d)[^&]*/g, '')}${isOwner ? ' for an owner' : ''} after a year, relative to a new database`,
        unit: '×',
        plugin: after / before,
        goal: { atMost: 2, required: true },
      });
    }
    return results;
  };
  return Rig.with({ apps, consulApps }, options, rig =>
    rig.withBackend(
      'plugin',
      async fresh => {
        await coldStart(rig, fresh);
        return rig.withBackend(
          'plugin',
          aged => compare(rig, fresh, aged),
          settings,
        );
      },
      settings,
    ),
  );
}
