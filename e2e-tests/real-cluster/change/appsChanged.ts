import { CLUSTER } from '../backend/settings';
import { Backend, BackendOptions } from '../backend/startBackend';
import { missingStorage } from '../cluster/prerequisites';
import {
  courseProtected,
  evicted,
  restartedTogether,
} from '../nodes/evictions';
import { probeAdopted, repairedUnready } from '../nodes/voterProbe';
import { untilHostHasRoom } from '../plan/playStages';
import { Skip } from '../Report';
import { Run } from '../Run';
import { ChangedApp } from './ChangedApp';
import { serversFrozen } from './frozenServers';
import { changedTwice, editedAndUpdated, rebuiltAlone } from './histories';
import {
  failedAndRolledBack,
  lostAndRecovered,
  rescuePodLeft,
  survivorHung,
} from './interrupted';
import { namespaceDeleted } from './namespaceDeleted';
import { nginxReturns } from './nginxReturns';
import {
  fromEarlierRelease,
  repositoryCorrected,
  rotatedAndShrunk,
  storageAdded,
} from './reruns';
import { outgrownAndLost, unreadableAndRestored } from './restores';
import { selectionsRestored } from './selections';
import {
  claimMistyped,
  crashedWhileStuck,
  rerunTooEarly,
  restartedTooEarly,
} from './rollouts';
import { changedInTurn, resized } from './sequences';
import { volumesRestored } from './snapshots';
import { corrected, upgraded, upgradedUnderHelm } from './upgrades';

const FIRST = [
  'scale',
  'update',
  'renew',
  'expand',
  'roll-back',
  'rerun',
] as const;
const SECOND = [
  'expand',
  'update',
  'rerun',
  'roll-back',
  'renew',
  'scale',
] as const;

export type Stories = Record<
  string,
  (app: ChangedApp, backend: Backend) => Promise<void>
>;

/**
 * Long stories come first, but those with five servers are spread out: together,
 * they overload two cores until healthy servers miss their probes.
 */
const STORIES: Stories = {
  'consul-a': app => changedInTurn(app, 'consul', [...FIRST]),
  gossip: rotatedAndShrunk,
  corrected,
  course: app => lostAndRecovered(app),
  outgrown: outgrownAndLost,
  'nginx-a': app => changedInTurn(app, 'nginx', [...FIRST]),
  'rolled-back': failedAndRolledBack,
  'nginx-b': app => changedInTurn(app, 'nginx', [...SECOND]),
  'consul-b': app => changedInTurn(app, 'consul', [...SECOND]),
  snapshots: volumesRestored,
  'upgrade-pvc': app => upgraded(app, { backupSchedule: '6h' }),
  resized,
  twice: changedTwice,
  'upgrade-bare': app => upgraded(app, { preset: 'course' }),
  'upgrade-helm': upgradedUnderHelm,
  edited: editedAndUpdated,
  'one-writer': rebuiltAlone,
  'stuck-rollout': crashedWhileStuck,
  'mistyped-pvc': claimMistyped,
  hung: survivorHung,
  'rescue-pod': rescuePodLeft,
  frozen: serversFrozen,
  'add-storage': storageAdded,
  'old-consul': app => fromEarlierRelease(app, 'consul'),
  'old-nginx': app => fromEarlierRelease(app, 'nginx'),
  unreadable: unreadableAndRestored,
  'no-namespace': namespaceDeleted,
  'early-rerun': rerunTooEarly,
  'early-restart': restartedTooEarly,
  git: repositoryCorrected,
  returns: nginxReturns,
  selections: selectionsRestored,
};

const NO_VOLUME = { persistence: { type: 'none' } };

const EVICTIONS: Stories = {
  adopted: app => probeAdopted(app),
  'adopted-secured': app => probeAdopted(app, true),
  'no-leave': app => evicted(app, { leave: { enabled: false } }),
  leave: app => evicted(app, {}),
  secured: app =>
    restartedTogether(app, {
      tls: true,
      acls: true,
      leave: { enabled: false },
    }),
  ordered: app =>
    restartedTogether(app, {
      podManagementPolicy: 'OrderedReady',
      leave: { enabled: false },
    }),
  patched: courseProtected,
  'in-place': app =>
    repairedUnready(app, { persistence: { type: 'emptyDir' } }),
  rebuilt: app => repairedUnready(app, NO_VOLUME),
  'rebuilt-secured': app =>
    repairedUnready(app, { ...NO_VOLUME, tls: true, acls: true }),
  'rebuilt-ordered': app =>
    repairedUnready(app, { ...NO_VOLUME, podManagementPolicy: 'OrderedReady' }),
};

/** Changes, upgrades and reruns apps. */
export function appsChanged(run: Run): Promise<void> {
  return playStories(run, 'changes', STORIES);
}

/** Evicts Consul servers as a node upgrade does. */
export function serversEvicted(run: Run): Promise<void> {
  return playStories(run, 'evictions', EVICTIONS);
}

/** Why a story cannot run on this cluster, if it cannot. */
function whatIsMissing({ storage }: Run, story: string): string | undefined {
  if (story.startsWith('snapshots'))
    return missingStorage(storage, 'snapshots');
  return /^(consul-|nginx-|seed-|expanded|outgrown)/.test(story)
    ? missingStorage(storage, 'expansion')
    : undefined;
}

/** `CHANGE_STORIES` selects some stories, separated by commas. */
export function selectStories(all: object): string[] {
  return process.env.CHANGE_STORIES?.split(',') ?? Object.keys(all);
}

/** Plays the selected stories, each with its own app. */
export async function playStories(
  run: Run,
  name: string,
  all: Stories,
  options: BackendOptions = {},
): Promise<void> {
  const stories = selectStories(all);
  const unknown = stories.find(story => !(story in all));
  if (unknown !== undefined)
    throw new Error(
      `There is no story "${unknown}"; there are ${Object.keys(all).join(', ')}.`,
    );
  const namespaces = stories.map(story => `${run.prefix}-${story}`);
  for (const namespace of namespaces) {
    await run.kubectl.run(['create', 'namespace', namespace]);
    for (const allow of [
      run.allowProbing,
      run.allowConnecting,
      run.allowCreating,
      run.allowRepairing,
      run.allowBackingUp,
    ])
      await allow(namespace);
  }
  const backend = await run.startBackend({
    name,
    namespaces,
    backedUp: namespaces,
    repaired: namespaces,
    useAppSecrets: true,
    isRestartable: true,
    watched: [CLUSTER],
    ...options,
  });
  const { api, stop } = backend;
  const play = async (story: string) => {
    const app = new ChangedApp({ ...run, api }, story);
    const lack = whatIsMissing(run, story);
    if (lack)
      await run.report.check(story, () => Promise.reject(new Skip(lack)));
    else await all[story](app, backend);
    await app.kubectl(
      'delete',
      'namespace',
      app.ref.namespace,
      '--wait=false',
      '--ignore-not-found',
    );
  };
  const playing = new Set<Promise<unknown>>();
  for (const story of stories) {
    await untilHostHasRoom(playing);
    const played: Promise<unknown> = play(story)
      .catch(error => run.report.check(story, () => Promise.reject(error)))
      .then(() => playing.delete(played));
    playing.add(played);
  }
  await Promise.all(playing).finally(stop);
}
