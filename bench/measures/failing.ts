import { setTimeout as sleep } from 'node:timers/promises';
import { openViewer } from '../backend/clients';
import { namespaceOf } from '../fakeApi/FakeCluster';
import { counted, Result } from '../results/Result';
import { Backend, FAILING_APPS, Rig } from '../Rig';

/** How long the backend probes faster after a change. */
const FAST_PHASE_SECONDS = 20;
/** A running election prolongs the fast probes, until it counts as failed. */
const STEADY_AFTER_SECONDS = 50;
const STEADY_SECONDS = 20;
const CORES = 0.1;

/** Measures the backend's CPU while Consul apps have no leader, each with a viewer. */
export async function measureFailing(
  rig: Rig,
  backend: Backend,
): Promise<Result[]> {
  const length = Math.min(FAILING_APPS, rig.size.consulApps);
  const states = Array.from({ length }, () => 'no view');
  const viewers = await Promise.all(
    states.map((_, app) =>
      openViewer(backend.url, rig.tokens[app], {
        namespace: namespaceOf(app),
        onMessage: message => {
          if (message.type !== 'view') return;
          const { state, reason } = message.view.verdict;
          states[app] = `${state} ${reason}`;
        },
      }),
    ),
  );

  const phase = async (name: string, seconds: number): Promise<Result[]> => {
    await rig.resetCounts();
    const cores = await backend.profile(
      `failing-${name.replace(/\W+/g, '-')}`,
      () => backend.coresDuring(() => sleep(seconds * 1000)),
    );
    const { probeRequests } = await rig.counts();
    const statuses = [...new Set(states)].join(', ');
    console.log(`# statuses after the ${name}: ${statuses}`);
    if (states.some(state => /^(healthy|no view)/.test(state))) {
      throw new Error(`Not all apps are failing: ${statuses}.`);
    }
    const row = { id: 'B7', size: counted(length, 'failing Consul app') };
    return [
      {
        ...row,
        measure: `CPU, ${name}`,
        unit: 'cores',
        plugin: cores,
        goal: { atMost: CORES },
      },
      {
        ...row,
        measure: 'member probes in that time',
        unit: '1/min',
        plugin: (probeRequests * 60) / seconds,
      },
    ];
  };

  for (const app of states.keys()) await rig.loseLeader(app);
  const fast = await phase(`first ${FAST_PHASE_SECONDS} s`, FAST_PHASE_SECONDS);
  await sleep((STEADY_AFTER_SECONDS - FAST_PHASE_SECONDS) * 1000);
  const steady = await phase('steady state', STEADY_SECONDS);
  for (const close of viewers) close();
  return [...fast, ...steady];
}
