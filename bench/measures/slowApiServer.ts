import { setTimeout as sleep } from 'node:timers/promises';
import { openViewer } from '../backend/clients';
import { Options } from '../options';
import { Result } from '../results/Result';
import { Rig } from '../Rig';
import { coldStart } from './coldStart';

const DELAYS_SECONDS = [2, 4];
/** One probe interval of a viewed app. */
const WARM_UP_MS = 10_000;
const CONNECTIONS_PER_MINUTE = 15;

/**
 * Measures what one viewed Consul app costs an API server that suddenly delays
 * every response. The window starts with the delay, so it includes the adaptation.
 */
function measureDelay(options: Options, seconds: number): Promise<Result[]> {
  const { windowSeconds } = options;
  return Rig.with({ apps: 1, consulApps: 1 }, options, rig =>
    rig.withBackend('plugin', async backend => {
      await coldStart(rig, backend);
      const reasons: string[] = [];
      const close = await openViewer(backend.url, rig.tokens[0], {
        onMessage: message => {
          if (message.type !== 'view') return;
          const { reason } = message.view.verdict;
          if (reason !== reasons.at(-1)) reasons.push(reason);
        },
      });
      await sleep(WARM_UP_MS);
      await rig.resetCounts();
      await rig.setDelay(seconds * 1000);
      await sleep(windowSeconds * 1000);
      const { connections, objectRequests, probeRequests } = await rig.counts();
      close();
      console.log(`# statuses at ${seconds} s: ${reasons.join(', ')}`);
      const row = { id: 'B15', size: `1 Consul app, ${seconds} s of delay` };
      const perMinute = (count: number) => (count * 60) / windowSeconds;
      return [
        {
          ...row,
          measure: 'new connections to a slow API server',
          unit: '1/min',
          plugin: perMinute(connections),
          goal: { atMost: CONNECTIONS_PER_MINUTE },
        },
        {
          ...row,
          measure: 'requests in that time',
          unit: '1/min',
          plugin: perMinute(objectRequests + probeRequests),
        },
        {
          ...row,
          measure: 'status changes in that time',
          unit: 'count',
          plugin: reasons.length - 1,
        },
      ];
    }),
  );
}

/** The delays run side by side, because they mostly wait. */
export async function measureSlowApiServer(
  options: Options,
): Promise<Result[]> {
  const runs = DELAYS_SECONDS.map(seconds => measureDelay(options, seconds));
  return (await Promise.all(runs)).flat();
}
