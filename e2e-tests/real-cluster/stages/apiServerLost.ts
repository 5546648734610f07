import { AppView } from '@stateful-apps/backstage-plugin-common';
import { setTimeout } from 'node:timers/promises';
import { APPS } from '../AppUnderTest';
import { disturb } from '../cluster/disturb';
import { failuresOf, refOf, Run } from '../Run';
import { eventually } from '../settle';
import { steady } from './steady';

const SECOND = 1000;

/**
 * The API server exits, then hangs. Each time the last known data remains and
 * is marked stale, then becomes live again.
 */
export async function apiServerLost(run: Run): Promise<void> {
  await run.report.check(
    'API server lost: data stay, called stale',
    async () => {
      failuresOf(run);
      // The host restarts it at once, and an outage under 5 s changes no status.
      return calledStale(run, 20 * SECOND, async () => {
        for (let kill = 0; kill < 3; kill++) {
          if (kill > 0) await setTimeout(2.5 * SECOND);
          await signalApiServer(run, 'KILL');
        }
      });
    },
  );
  if (!run.tool) return;
  await liveAgain(run, 'API server back');
  await run.report.check('API server hangs: data stay, called stale', () =>
    disturb(
      // A watch may be silent for 90 s, and a new watch has 5 s to open.
      () => calledStale(run, 110 * SECOND, () => signalApiServer(run, 'STOP')),
      () => signalApiServer(run, 'CONT'),
    ),
  );
  await liveAgain(run, 'API server goes on');
  await steady(run, APPS.web, 'API server back', 60 * SECOND);
}

/**
 * Loses the API server, and waits until the view is marked stale and still has
 * its data.
 */
async function calledStale(
  run: Run,
  withinMs: number,
  lose: () => Promise<void>,
): Promise<string> {
  const ref = refOf(run, APPS.web);
  const before = podsSeen(await run.api.app(ref));
  await lose();
  return eventually(
    withinMs,
    async () => {
      const view = await run.api.app(ref);
      if (podsSeen(view) !== before) {
        throw new Error(`pods ${before} became ${podsSeen(view)}`);
      }
      const stale = view.notLive.filter(({ state }) => state === 'stale');
      if (!stale.length) throw new Error('nothing is called stale');
      return `${stale.length} resources stale: ${stale[0].message}`;
    },
    50,
  );
}

async function liveAgain(run: Run, situation: string): Promise<void> {
  await run.report.check(`${situation}: all live`, () =>
    eventually(60 * SECOND, async () => {
      const { notLive } = await run.api.app(refOf(run, APPS.web));
      if (notLive.length) {
        throw new Error(
          notLive
            .map(({ resource, state }) => `${resource} ${state}`)
            .join(', '),
        );
      }
    }),
  );
}

function podsSeen({ identities }: AppView): string {
  return identities
    .map(({ pod, replaced }) => `${pod?.createdAt} ${replaced?.toUid}`)
    .join();
}

// The brackets keep the search from finding itself.
async function signalApiServer(
  run: Run,
  signal: 'KILL' | 'STOP' | 'CONT',
): Promise<void> {
  await failuresOf(run).on(run.controlPlane, [
    'sh',
    '-c',
    `for process in /proc/[0-9]*; do
       if tr '\\0' ' ' <$process/cmdline 2>/dev/null | grep -qE '[/]kube apiserver |^([^ ]*/)?kube[-]apiserver '; then
         kill -${signal} \${process#/proc/}
       fi
     done`,
  ]);
}
