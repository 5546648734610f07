import { AppUnderTest, serversOf } from '../AppUnderTest';
import { Backend } from '../backend/startBackend';
import { RepairApiDriver } from '../repair/RepairApiDriver';
import { namespaceOf, refOf, requirePostgres, Run } from '../Run';
import { calledHealthy } from './calledHealthy';
import { consulWhole, makeWhole } from './consulWhole';
import { writeKept } from './writeKept';

const REQUEST = { repair: 'quorum' } as const;

/**
 * Two backends share a PostgreSQL database. One is suspended during a repair,
 * and the other finishes it. The first must change nothing when it resumes.
 */
export async function backendAsleep(
  run: Run,
  app: AppUnderTest,
): Promise<void> {
  await run.report.check(
    `${app.title}, two backends: one that slept while the other repaired changes nothing`,
    async () => {
      const database = requirePostgres();
      const backends: Backend[] = [];
      const start = async (name: string) => {
        const backend = await run.startBackend({ database, name });
        backends.push(backend);
        return backend;
      };
      try {
        return await takenOver(run, app, start);
      } finally {
        await Promise.all(backends.map(backend => backend.stop()));
      }
    },
  );
}

async function takenOver(
  run: Run,
  app: AppUnderTest,
  start: (name: string) => Promise<Backend>,
): Promise<string> {
  const namespace = namespaceOf(run, app);
  const ref = refOf(run, app);
  const servers = serversOf(app);
  const [survivor, ...lost] = servers;

  await makeWhole(run, app);
  const isKept = await writeKept(run, namespace, [survivor]);
  const first = await start('first');
  // A backend can only prove that a pod has stopped if it has seen that pod.
  await calledHealthy(first.api, ref, 120_000);
  await run.kubectl.run([
    ...['--namespace', namespace, 'delete', 'pod', ...lost],
    ...['--force', '--grace-period=0'],
  ]);
  const second = await start('second');
  const [desk, other] = [first, second].map(
    ({ api }) => new RepairApiDriver({ ...run, api }, ref),
  );

  await desk.planned(REQUEST);
  // Either backend could run the approved repair, so suspend the second.
  process.kill(second.pid, 'SIGSTOP');
  const repair = await desk.begin(REQUEST);
  await desk.begun(repair, 'recover-peers');
  process.kill(first.pid, 'SIGSTOP');
  process.kill(second.pid, 'SIGCONT');
  const said = await other.done(repair);
  await consulWhole(run, app);

  const seen = async () => {
    const pods = await run.kubectl.get(['--namespace', namespace, 'pods']);
    const containers = pods.map(
      ({ status }) => status.containerStatuses[0].containerID,
    );
    return JSON.stringify([await other.list(), containers], undefined, 1);
  };
  const before = await seen();
  process.kill(first.pid, 'SIGCONT');
  await desk.done(repair);
  // Once the backend has stopped, none of its pending work can still arrive.
  await first.stop();
  const after = await seen();
  if (after !== before) throw new Error(`${before}\nbecame\n${after}`);
  const repairs = await other.list();
  if (repairs.length !== 1) throw new Error(`${repairs.length} are listed.`);
  await consulWhole(run, app);
  await isKept(servers);
  return said;
}
