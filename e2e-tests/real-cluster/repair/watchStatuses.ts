import { AppRef, RepairRun } from '@stateful-apps/backstage-plugin-common';
import { setTimeout } from 'node:timers/promises';
import { StatusLog } from '../../../plugins/stateful-apps-backend/src/__testUtils__/StatusLog';
import { Api } from '../backend/Api';

const SETTLE_MS = 45_000;

interface Inbox {
  notifications: Array<{
    created: string;
    updated?: string;
    payload: { title: string };
  }>;
}

/** Records an app's statuses and alerts. The result checks them once the run has ended. */
export function watchStatuses(
  api: Api,
  ref: AppRef,
): (run: RepairRun) => Promise<void> {
  const log = new StatusLog();
  const stop = new AbortController();
  const reading = (async () => {
    for await (const message of api.events(ref, stop.signal)) log.add(message);
  })().catch(() => {
    // The stream breaks if a test kills the backend.
    log.hasFault ||= !stop.signal.aborted;
  });
  return async run => {
    const end = Date.now() + SETTLE_MS;
    while (!log.isSettled && !log.hasFault && Date.now() < end)
      await setTimeout(500);
    stop.abort();
    await reading;
    const { notifications } = log.hasFault
      ? { notifications: [] }
      : ((await api.get('/api/notifications?topic=verdict')) as Inbox);
    for (const {
      created,
      updated,
      payload: { title },
    } of notifications) {
      if (title.startsWith(`${ref.namespace}/${ref.name} `))
        log.alerts.push({ at: Date.parse(updated ?? created), title });
    }

    log.check(run);
  };
}
