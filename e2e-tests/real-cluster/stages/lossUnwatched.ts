import {
  TimelineEntry,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import { setTimeout as sleep } from 'node:timers/promises';
import { AppUnderTest, serversOf } from '../AppUnderTest';
import { appPath } from '../backend/appPath';
import { namespaceOf, refOf, Run } from '../Run';
import { eventually } from '../settle';
import { consulWhole } from './consulWhole';

const SECOND = 1000;
/** How long an app is polled faster after it was viewed or has changed. */
const LINGER_MS = 30 * SECOND;
/** The polling interval of an app without viewers. */
const PROBED_EVERY_MS = 60 * SECOND;
/** The time allowed for a server to respond. */
const ANSWER_MS = 5 * SECOND;

/**
 * A server hangs, unnoticed by Kubernetes, while its app has no viewer. The
 * timeline shows when that was detected; reading it does not count as viewing.
 */
export async function lossUnwatched(
  run: Run,
  app: AppUnderTest,
): Promise<void> {
  const namespace = namespaceOf(run, app);
  const path = `${appPath(refOf(run, app))}/timeline`;
  const [, hanging] = serversOf(app);
  const signal = (which: 'STOP' | 'CONT') =>
    run.kubectl.mustExec(namespace, hanging, [
      ...['sh', '-c', `kill -${which} $(pidof consul)`],
    ]);
  /** Newest first. */
  const verdicts = async (): Promise<TimelineEntry[]> => {
    const { items } = (await run.api.get(path)) as TimelineView;
    return items.filter(({ lane }) => lane === 'verdict');
  };

  await run.report.check(
    `${app.title}, a server hangs while nobody looks: noticed within a minute`,
    async () => {
      await consulWhole(run, app);
      await eventually(120 * SECOND, async () => {
        const [last] = await verdicts();
        if (last?.state !== 'healthy') {
          throw new Error(`At first the timeline says ${last?.reason}.`);
        }
      });
      await sleep(LINGER_MS);
      const hungAt = Date.now();
      await signal('STOP');
      try {
        await sleep(PROBED_EVERY_MS + ANSWER_MS);
        const noticed = await eventually(10 * SECOND, async () => {
          const found = (await verdicts()).findLast(
            ({ at }) => Date.parse(at) >= hungAt,
          );
          if (!found) throw new Error('It was not noticed.');
          return found;
        });
        const ms = Date.parse(noticed.at) - hungAt;
        const words = `${noticed.reason} after ${(ms / SECOND).toFixed(1)} s`;
        if (noticed.was !== 'healthy' || ms > PROBED_EVERY_MS + ANSWER_MS) {
          throw new Error(words);
        }
        return words;
      } finally {
        await eventually(60 * SECOND, () => signal('CONT'));
      }
    },
  );
}
