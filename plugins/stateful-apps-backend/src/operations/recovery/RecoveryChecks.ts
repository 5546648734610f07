import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  AppRef,
  RecoveryCheckView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { hasRecovery } from '@stateful-apps/backstage-plugin-common/internal';
import { whyNoRecoveryCheck } from '@stateful-apps/engine/operations';
import { lastRecoveryCheck } from '@stateful-apps/engine/status';
import { Clock, isoTime, sleep } from '../../lib/clock';
import { repairDisabledReason, RepairSettings } from '../../lib/repairSettings';
import { AppLookup } from '../../status/AppLookup';
import { AppRecord, AppStore } from '../../status/AppStore';
import { checkRecovery, RecoveryTools } from './checkRecovery';
import { RecoveryResults } from './RecoveryResults';

/** The pause between the starts of two unattended checks, of any apps. */
const PAUSE_MS = 5_000;
const DAY_MS = 24 * 60 * 60_000;
/** A fix outside the StatefulSet causes no event, so an open result is checked again this soon. */
const RETRY_MS = 10 * 60_000;
/** Limits the requests that readers of one app can cause. */
const REUSE_MS = 3_000;

interface Options extends RecoveryTools {
  settings: RepairSettings;
  results: RecoveryResults;
  store: AppStore;
  apps: AppLookup;
  clock: Clock;
  logger: LoggerService;
}

interface Attempt {
  fingerprint: string;
  /** By `Clock.elapsed`. Infinite while the attempt lasts. */
  endedAt: number;
  hasFailed?: boolean;
  done: Promise<void>;
}

function fingerprintOf({ statefulSet, view }: AppRecord): string {
  return [
    statefulSet.uid,
    statefulSet.generation,
    view.snapshots?.newestAt,
    Boolean(view.backup?.lastAt),
  ].join();
}

/** Runs the recovery check on demand, and unattended for one app per cluster at a time. */
export class RecoveryChecks {
  readonly #attempts = new Map<string, Attempt>();

  constructor(private readonly options: Options) {
    options.store.subscribe(({ type, ref }) => {
      if (type === 'removed') this.#attempts.delete(stringifyAppRef(ref));
    });
  }

  /** The apps that have a recovery to check, where repairs are enabled. */
  covered(): AppRecord[] {
    const { store, settings } = this.options;
    return [...store.records()].filter(
      ({ view }) =>
        hasRecovery(view) && !repairDisabledReason(settings, view.ref),
    );
  }

  /** The last result. Sends no request. */
  get(ref: AppRef): RecoveryCheckView {
    const { apps, settings, results, clock } = this.options;
    const { view } = apps.record(ref);
    const skipped = repairDisabledReason(settings, ref)
      ? 'The check runs only where repairs are enabled.'
      : whyNoRecoveryCheck(view);
    const recovery = results.of(ref);
    const inputs = recovery && apps.findInputs(ref);
    const check = inputs && lastRecoveryCheck({ ...inputs, recovery });
    return { check, skipped, asOf: isoTime(clock) };
  }

  /** Checks now. Callers that overlap share one check. */
  async run(ref: AppRef): Promise<RecoveryCheckView> {
    const { apps, clock } = this.options;
    if (this.get(ref).skipped) return this.get(ref);
    const key = stringifyAppRef(ref);
    const { endedAt = -Infinity } = this.#attempts.get(key) ?? {};
    if (clock.elapsed() - endedAt >= REUSE_MS) {
      const attempt: Attempt = {
        fingerprint: fingerprintOf(apps.record(ref)),
        endedAt: Infinity,
        hasFailed: true,
        done: this.#check(ref)
          .then(isStored => {
            attempt.hasFailed = !isStored;
          })
          .finally(() => {
            attempt.endedAt = clock.elapsed();
          }),
      };
      this.#attempts.set(key, attempt);
    }
    await this.#attempts.get(key)?.done;
    return this.get(ref);
  }

  /** Checks the apps that are due until `signal` aborts, unless config disables that. */
  async runUnattended(signal: AbortSignal): Promise<void> {
    const { settings, clock, logger } = this.options;
    if (settings.off !== undefined || settings.recoveryChecks === false) return;
    const busy = new Set<string>();
    for (;;) {
      await sleep(clock, PAUSE_MS, signal);
      if (signal.aborted) return;
      const next = this.#nextDue(
        this.covered().filter(
          ({ view }) =>
            !busy.has(view.ref.cluster) && !whyNoRecoveryCheck(view),
        ),
      );
      if (!next) continue;
      const { ref } = next.view;
      busy.add(ref.cluster);
      void this.run(ref)
        .finally(() => busy.delete(ref.cluster))
        .catch(error =>
          logger.warn(
            `Cannot check the recovery of ${stringifyAppRef(ref)}`,
            toError(error),
          ),
        );
    }
  }

  /** A changed app comes first, then one that is unchecked since the backend's start, then the most overdue. */
  #nextDue(records: AppRecord[]): AppRecord | undefined {
    let unchecked: AppRecord | undefined;
    const due = [];
    for (const record of records) {
      const { ref } = record.view;
      const last = this.#attempts.get(stringifyAppRef(ref));
      if (!last) unchecked ??= record;
      else if (last.fingerprint !== fingerprintOf(record)) return record;
      else due.push({ record, at: this.#dueAt(ref, last) });
    }
    const [first] = due.sort((a, b) => a.at - b.at);
    const isOverdue = first && first.at <= this.options.clock.elapsed();
    return unchecked ?? (isOverdue ? first.record : undefined);
  }

  #dueAt(ref: AppRef, last: Attempt): number {
    const isSettled =
      !last.hasFailed &&
      this.options.results
        .of(ref)
        ?.scenarios.every(it => !it.obstacle && !it.isUnanswered);
    return last.endedAt + (isSettled ? DAY_MS : RETRY_MS);
  }

  /** @returns whether the result counts. A failure or an operation during the check distorts it. */
  async #check(ref: AppRef): Promise<boolean> {
    const { apps, results } = this.options;
    const inputs = await apps.freshInputsOf(ref);
    const check = await checkRecovery(this.options, inputs);
    if (this.get(ref).skipped) return false;
    results.set(ref, inputs.statefulSet.uid, check);
    return true;
  }
}
