import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  AppView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulSetFacts } from '@stateful-apps/backstage-plugin-common/internal';
import { withOperation } from '@stateful-apps/engine/operations';
import { Assessment } from '@stateful-apps/engine/status';
import { withDeadline } from '../lib/async';
import { Clock } from '../lib/clock';
import { AppStore } from './AppStore';
import { RunLookup, StatusTimeline } from './sources';

/** A database outage delays a status by no more than this. */
const JOURNAL_WAIT_MS = 1_000;
/** How long an app stays listed while an operation recreates its StatefulSet. */
const RECREATION_MS = 20_000;

/** An assessment, and what else its status requires. */
export interface Observation extends Assessment {
  set: StatefulSetFacts;
}

/** Combines each assessment with the app's runs, and passes the status to the store and the timeline. */
export class StatusPublisher {
  /** By app: the newest assessment that waits for the journal. */
  readonly #waiting = new Map<
    string,
    { newest: AppView; done: Promise<void> }
  >();
  /** By app: cancels its delayed removal. */
  readonly #removals = new Map<string, () => void>();

  constructor(
    private readonly options: {
      apps: AppStore;
      timeline: StatusTimeline;
      runs?: RunLookup;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  /** The app's last plain assessment. */
  previous(ref: AppRef): AppView | undefined {
    const key = stringifyAppRef(ref);
    if (this.#removals.has(key)) return undefined;
    return (
      this.#waiting.get(key)?.newest ?? this.options.apps.get(ref)?.assessed
    );
  }

  publish(observation: Observation): void {
    const { runs, clock, logger } = this.options;
    const { view } = observation;
    const key = stringifyAppRef(view.ref);
    this.#keep(key);
    const status = this.#combine(observation);
    const dependsOnRun =
      status.operation || status.verdict.reason === 'OperationUnfinished';
    if (!runs || !(dependsOnRun || this.#waiting.has(key))) {
      this.#put(observation, status);
      return;
    }
    // A step is journaled before it acts, so a later read has the cause of every observed effect.
    const read = withDeadline(clock, JOURNAL_WAIT_MS, runs.refresh()).catch(
      () => {},
    );
    const waiting = this.#waiting.get(key) ?? { newest: view, done: read };
    this.#waiting.set(key, waiting);
    waiting.newest = view;
    waiting.done = Promise.all([waiting.done, read])
      .then(() => {
        if (this.#waiting.get(key) !== waiting) return;
        if (waiting.newest === view) this.#waiting.delete(key);
        this.#put(observation, this.#combine(observation));
      })
      .catch(error =>
        logger.error(`Cannot publish the status of ${key}.`, error),
      );
  }

  /** Stores a view that no assessment produced, in place of any that still waits. */
  replace(view: AppView, set: StatefulSetFacts): void {
    const key = stringifyAppRef(view.ref);
    this.#keep(key);
    this.#waiting.delete(key);
    this.options.apps.put(view, set);
  }

  /**
   * @param deletedUid - Set if the app is removed because this StatefulSet is gone.
   * @param onRemoved - Not called if an operation recreates the StatefulSet in time.
   */
  remove(
    ref: AppRef,
    reason: string,
    deletedUid: string | undefined,
    onRemoved: () => void,
  ): void {
    const { apps, timeline, runs, clock } = this.options;
    const key = stringifyAppRef(ref);
    const remove = () => {
      this.#removals.delete(key);
      onRemoved();
      timeline.close(ref);
      apps.remove(ref, reason);
    };
    this.#waiting.delete(key);
    const run = runs?.of(ref).latest;
    const isRecreated =
      run?.state === 'running' &&
      run.plan.steps.some(
        ({ action }) =>
          action?.type === 'recreate-set' && action.setUid === deletedUid,
      );
    if (isRecreated)
      this.#removals.set(key, clock.after(RECREATION_MS, remove));
    else remove();
  }

  stop(): void {
    this.#waiting.clear();
  }

  #keep(key: string): void {
    this.#removals.get(key)?.();
    this.#removals.delete(key);
  }

  #combine(observation: Observation): AppView {
    return withOperation(
      observation,
      this.options.runs?.of(observation.view.ref) ?? {},
    );
  }

  #put({ inputs, view, set }: Observation, status: AppView): void {
    const { apps, timeline } = this.options;
    timeline.observe(inputs, status);
    apps.put(
      { ...status, timeline: timeline.last(view.ref) },
      set,
      status === view ? undefined : view,
    );
  }
}
