import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { fetchText } from '../backend/clients';
import { CLUSTER } from '../backend/config';
import { Options } from '../options';
import { percentile } from '../results/percentile';
import { counted, Result } from '../results/Result';
import { Rig } from '../Rig';
import { coldStart, settledHeap } from './coldStart';

const RUNS = 10_000;
const REQUESTS = 11;

/** Ended runs, each with a plan of a typical size. */
const INSERT = `
  with recursive runs(n) as (select 1 union all select n + 1 from runs where n < ${RUNS})
  insert into repairs (id, cluster, namespace, name, set_uid, request, plan, state, approved_by, reason, approved_at, is_cancelled, fence, beats)
  select 'run-' || n, '${CLUSTER}', 'team', 'app-' || (n % 1000), 'uid-' || (n % 1000), '{"repair":"restart"}',
    json_object('steps', json('[]'), 'why', hex(zeroblob(2000))), 'done', 'user:default/guest', 'A benchmark',
    strftime('%Y-%m-%dT%H:%M:%fZ', 'now', '-' || (n + 10) || ' minutes'), 0, 1, 0 from runs`;

/** Measures the first page of Activity, and a search of the fleet. */
export function measureQueries(options: Options): Promise<Result[]> {
  const { apps, consulApps } = options;
  return Rig.with({ apps, consulApps }, options, rig =>
    rig.withBackend('plugin', async backend => {
      await coldStart(rig, backend);
      await settledHeap(backend);
      const database = new DatabaseSync(
        join(backend.databaseDirectory, 'stateful-apps.sqlite'),
      );
      database.exec(`pragma busy_timeout = 5000; ${INSERT}`);
      database.close();
      const median = async (path: string) => {
        const times: number[] = [];
        while (times.length < REQUESTS) {
          const start = performance.now();
          const text = await fetchText(
            `${backend.url}/api/stateful-apps/${path}`,
            rig.tokens[0],
          );
          times.push(performance.now() - start);
          if (!JSON.parse(text).items?.length)
            throw new Error(`${path} has found nothing.`);
        }
        return percentile(
          times.sort((a, b) => a - b),
          0.5,
        );
      };
      const row = { id: 'B18', unit: 'ms' };
      return [
        {
          ...row,
          size: counted(RUNS, 'run'),
          measure: 'first page of Activity',
          plugin: await median('activity'),
          goal: { atMost: 100 },
        },
        {
          ...row,
          size: counted(apps, 'StatefulSet'),
          measure: 'search for an image',
          plugin: await median('apps?search=consul:'),
          goal: { atMost: 50 },
        },
      ];
    }),
  );
}
