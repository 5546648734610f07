import { setTimeout as sleep } from 'node:timers/promises';
import { NodesView } from '@stateful-apps/backstage-plugin-common';
import { fetchText } from '../backend/clients';
import { CLUSTER } from '../backend/config';
import { Options } from '../options';
import { percentile } from '../results/percentile';
import { counted, Result } from '../results/Result';
import { Backend, Rig } from '../Rig';
import { coldStart } from './coldStart';
import { nodesFor } from './forecast';

const REFRESH_MS = 15_000;
const REFRESHES = 3;
const VIEWERS = 10;
const SETTLE_MS = 2_000;

/** The backend's CPU time during one request of each viewer, in milliseconds. The requests are spread over the interval. */
async function refresh(
  rig: Rig,
  backend: Backend,
  viewers: number,
): Promise<number> {
  const url = `${backend.url}/api/stateful-apps/nodes?cluster=${CLUSTER}`;
  let seconds = 0;
  for (const token of rig.tokens.slice(0, viewers)) {
    const before = await backend.cpuSeconds();
    const text = await fetchText(url, token);
    seconds += (await backend.cpuSeconds()) - before;
    const { items }: NodesView = JSON.parse(text);
    if (items.flatMap(it => it.replicas).length !== 3 * rig.size.apps)
      throw new Error(`Replicas are missing: ${text.slice(0, 500)}`);
    await sleep((REFRESH_MS - SETTLE_MS) / viewers);
  }
  return seconds * 1000;
}

/** Measures the Nodes page after a change that affects all apps, after none, and after changes to a few. */
export function measureNodes(options: Options): Promise<Result[]> {
  const { apps, consulApps } = options;
  const nodes = nodesFor(apps);
  return Rig.with({ apps, consulApps, nodes }, options, rig =>
    rig.withBackend('plugin', async backend => {
      await coldStart(rig, backend);
      const row = async (
        name: string,
        viewers: number,
        change?: (round: number) => Promise<unknown>,
      ): Promise<Result> => {
        const times: number[] = [];
        while (times.length < REFRESHES) {
          await change?.(times.length);
          // The assessments after a change are not part of a request.
          await sleep(SETTLE_MS);
          times.push(await refresh(rig, backend, viewers));
        }
        times.sort((a, b) => a - b);
        return {
          id: 'B20',
          measure: `Nodes page, CPU time per 15 s, ${name}`,
          size: `${counted(apps, 'StatefulSet')}, ${counted(nodes, 'node')}, ${counted(viewers, 'viewer')}`,
          unit: 'ms',
          plugin: percentile(times, 0.5),
        };
      };
      const toggleSome = (round: number) =>
        Promise.all(
          Array.from({ length: Math.ceil(apps / 100) }, (_, at) =>
            rig.setReady(apps - 1 - at, 0, round % 2 === 1),
          ),
        );
      // Warms up the backend, so that compilation is not counted.
      await refresh(rig, backend, VIEWERS);
      const all = await row('a node changes', 1, () => rig.labelNode());
      const share = (factor: number) => ({
        goal: { atMost: Math.round(factor * all.plugin) },
      });
      return [
        all,
        {
          ...(await backend.profile('nodes', () => row('no change', 1))),
          ...share(0.1),
        },
        { ...(await row('no change', VIEWERS)), ...share(1.5) },
        {
          ...(await row('1% of the apps change', 1, toggleSome)),
          ...share(0.2),
        },
      ];
    }),
  );
}
