import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CLUSTER } from '../backend/settings';
import { allowChangingVolumes } from '../cluster/accounts';
import { missingStorage } from '../cluster/prerequisites';
import { Skip } from '../Report';
import { Run } from '../Run';
import { eventually } from '../settle';
import { namedClaim, orderedQuorum, scheduledQuorum } from './charts';
import { hooksLimited, namespaceDeletedInSwap } from './hooks';
import { cancelled, killed } from './interruptions';
import { keptApart, misplaced } from './keptApart';
import { lostTwice } from './lostTwice';
import {
  dataDirectoryMoved,
  staticVolume,
  volumeMigrated,
} from './otherVolumes';
import { OwnedApp, OwnersBackend } from './OwnedApp';
import { nodeLost, rowsRestored } from './postgres';

type Rounds = Array<Record<string, (app: OwnedApp) => Promise<void>>>;

/** The stories of a round run together. Those that stop the backend or a node, or that must act within seconds, run alone. */
const ROUNDS: Rounds = [
  {
    postgres: rowsRestored,
    scheduled: scheduledQuorum,
    ordered: orderedQuorum,
    apart: keptApart,
    named: namedClaim,
    cancelled,
  },
  {
    twice: lostTwice,
    static: staticVolume,
    pgdata: dataDirectoryMoved,
    moved: volumeMigrated,
  },
  { hooks: hooksLimited },
  { abandoned: namespaceDeletedInSwap },
  { misplaced },
  { killed },
  { node: nodeLost },
];

/** Loses volumes and restores them as a plain owner. `DISASTER_STORIES` selects some stories, separated by commas. */
export async function disastersSurvived(run: Run): Promise<void> {
  const lack = missingStorage(run.storage, 'snapshots');
  if (lack)
    await run.report.check('disasters', () => Promise.reject(new Skip(lack)));
  else await playAsOwner(run, ROUNDS);
}

/** Plays each story in its own namespace, on a backend in which the guest is a plain owner. */
export async function playAsOwner(
  run: Run,
  rounds: Rounds,
  configs?: object[],
  namespaceOf = (story: string) => `${run.prefix}-${story}`,
): Promise<void> {
  const { kubectl, prefix } = run;
  const stories =
    process.env.DISASTER_STORIES?.split(',') ?? rounds.flatMap(Object.keys);
  const repaired = stories.map(namespaceOf);
  for (const namespace of repaired) {
    await kubectl.run(['create', 'namespace', namespace]);
    await run.allowRepairing(namespace);
  }
  await allowChangingVolumes(run);
  const databaseDirectory = await mkdtemp(join(tmpdir(), `${prefix}-`));
  const start = () =>
    run.startBackend({
      name: 'disasters',
      repaired,
      databaseDirectory,
      isGuestPlainOwner: true,
      // Staging pods and PVCs must get their label from the app.
      hasDefaultLabel: false,
      watched: [CLUSTER],
      configs,
    });
  let current = await start();
  const backend: OwnersBackend = {
    api: await current.api.forGuest(),
    pid: () => current.pid,
    async crash() {
      process.kill(current.pid, 'SIGKILL');
      current = await start();
      backend.api = await current.api.forGuest();
    },
    async reconnectAs(cluster, meanwhile) {
      process.kill(current.pid, 'SIGKILL');
      await meanwhile();
      const config = await readFile(current.configFile, 'utf8');
      await writeFile(
        current.configFile,
        config.replaceAll(`name: ${CLUSTER}\n`, `name: ${cluster}\n`),
      );
      await current.restart();
      backend.api = await eventually(300_000, () => current.api.forGuest());
    },
    async editPlans(from, to) {
      const { DatabaseSync } = await import('node:sqlite');
      const database = new DatabaseSync(
        join(databaseDirectory, 'stateful-apps.sqlite'),
      );
      database.exec('pragma busy_timeout = 10000');
      database
        .prepare('update repairs set plan = replace(plan, ?, ?)')
        .run(from, to);
      database.close();
    },
  };
  try {
    for (const round of rounds)
      await Promise.all(
        stories
          .filter(it => it in round)
          .map(async story => {
            const app = new OwnedApp(run, backend, story, namespaceOf(story));
            await round[story](app);
            await app.kubectl(
              'delete',
              'namespace',
              app.ref.namespace,
              '--wait=false',
              '--ignore-not-found',
            );
          }),
      );
  } finally {
    await current.stop();
    await rm(databaseDirectory, { recursive: true });
  }
}
