import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { openViewer, streamLines } from '../backend/clients';
import { percentile } from '../results/percentile';
import { counted, Result } from '../results/Result';
import { Backend, Rig } from '../Rig';

const CHANGES = 30;
const TIMEOUT_MS = 30_000;

/**
 * Toggles a pod's readiness, and times each change until a viewer receives it.
 * The lower bound is a client that only reads the API server's watch.
 */
export async function measureChanges(
  rig: Rig,
  backend: Backend,
): Promise<Result[]> {
  const arrivals = new EventEmitter();
  const closeViewer = await openViewer(backend.url, rig.tokens[0], {
    onMessage: message => {
      if (message.type !== 'view') return;
      const ready = message.view.identities[1].pod?.ready;
      arrivals.emit(`view ${ready}`, performance.now());
    },
  });
  const closeWatch = await streamLines(
    `${rig.apiServerUrl}/api/v1/pods?watch=1&resourceVersion=999999999`,
    'bench',
    () => arrivals.emit('watch', performance.now()),
  );
  const viewer: number[] = [];
  const watch: number[] = [];
  for (let change = 0; change < CHANGES; change++) {
    const ready = change % 2 === 1;
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const changedAt = performance.now();
    const [[viewedAt], [watchedAt]] = await Promise.all([
      once(arrivals, `view ${ready}`, { signal }),
      once(arrivals, 'watch', { signal }),
      rig.setReady(0, 1, ready),
    ]);
    viewer.push(viewedAt - changedAt);
    watch.push(watchedAt - changedAt);
    // Longer than any batching, so that changes are not merged.
    await sleep(700 + 20 * change);
  }
  closeWatch();
  closeViewer();
  viewer.sort((a, b) => a - b);
  watch.sort((a, b) => a - b);

  const size = counted(rig.size.apps, 'StatefulSet');
  const row = { id: 'B2', size, unit: 'ms' };
  const rows = (share: number, name: string, atMost: number): Result[] => [
    {
      ...row,
      measure: `change to event stream, ${name}`,
      plugin: percentile(viewer, share),
      goal: { atMost },
    },
    {
      ...row,
      measure: 'as above, raw watch client',
      plugin: percentile(watch, share),
    },
  ];
  return [...rows(0.5, 'median', 100), ...rows(0.99, 'p99', 300)];
}
