import { ConflictError } from '@backstage/errors';
import {
  AppRef,
  RepairRun,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appPagePath,
  formatAppName,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Clock, sleep } from '../lib/clock';
import { repairDisabledReason, RepairSettings } from '../lib/repairSettings';

/** An operation ends a few seconds after its app looks healthy. */
const WAIT_MS = 15_000;
const POLL_MS = 1_000;

/** Keeps creations and deletions from undoing the steps of an operation. It reads the journal, so it needs no RBAC permission. */
export class RunningOperations {
  constructor(
    private readonly options: {
      journal: {
        open(): Promise<Array<{ id: string; ref: AppRef }>>;
        find(ref: AppRef, id: string): Promise<RepairRun | undefined>;
      };
      settings: RepairSettings;
      clock: Clock;
    },
  ) {}

  async find(ref: AppRef): Promise<RepairRun | undefined> {
    const { journal, settings } = this.options;
    // With repairs disabled, a leftover run could neither continue nor be cancelled.
    if (repairDisabledReason(settings, ref)) return undefined;
    const open = (await journal.open()).find(
      it => stringifyAppRef(it.ref) === stringifyAppRef(ref),
    );
    return open && journal.find(ref, open.id);
  }

  /** @throws ConflictError if an operation of the app still runs after a short wait. */
  async requireNone(
    ref: AppRef,
    signal: AbortSignal = new AbortController().signal,
  ): Promise<void> {
    const { clock } = this.options;
    const end = clock.elapsed() + WAIT_MS;
    for (let run = await this.find(ref); run; run = await this.find(ref)) {
      if (signal.aborted || clock.elapsed() >= end) {
        throw new ConflictError(
          `The operation ${run.request.repair} is running on ${formatAppName(ref)}, so nothing was changed. Repeat the request when it has ended, or cancel it: ${appPagePath(ref)}?repair=${run.id}`,
        );
      }
      await sleep(clock, POLL_MS, signal);
    }
  }
}
