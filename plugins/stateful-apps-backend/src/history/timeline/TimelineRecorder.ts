import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  AppRef,
  AppView,
  stringifyAppRef,
  TimelineEntry,
} from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import {
  nextTimeline,
  STATUS_MARK,
  TimelineChange,
  TimelineMarks,
  UNKNOWN_SINCE_MARK,
} from '@stateful-apps/engine/history';
import { Clock } from '../../lib/clock';
import { compact } from '../../lib/compact';
import { OutageLog } from '../../lib/database/OutageLog';
import { TimelineUpdate } from '../../status/sources';
import { TimelineStore } from './TimelineStore';

/** The changed marks with their new values. `undefined` means removed. */
function diffMarks(
  before: TimelineMarks,
  after: TimelineMarks,
): Map<string, string | undefined> {
  const difference = new Map<string, string | undefined>();
  for (const [mark, value] of after) {
    if (before.get(mark) !== value) difference.set(mark, value);
  }
  for (const mark of before.keys()) {
    if (!after.has(mark)) difference.set(mark, undefined);
  }
  return difference;
}

/** How many changes are buffered during a database outage. */
const MAX_WAITING = 100;

const CORRECTION_MS = 60_000;

interface TrackedTimeline {
  ref: AppRef;
  /** Absent until loaded. */
  marks?: TimelineMarks;
  /** The latest observation that arrived before the marks were loaded. */
  pending?: { inputs: AppInputs; view: AppView };
  /** The marks that this backend replica last saved. */
  saved: TimelineMarks;
  waiting: TimelineChange[];
  /** When it was last seen. */
  seenAt: string;
  last: number;
  isBusy: boolean;
}

function advance(
  app: TrackedTimeline,
  marks: TimelineMarks,
  inputs: AppInputs,
  view: AppView,
): void {
  const next = nextTimeline(marks, inputs, view);
  // Unchanged marks must stay the same object, which shows that they are saved.
  app.marks = next.marks === marks ? marks : new Map(compact([...next.marks]));
  app.waiting = [...app.waiting, ...next.changes].slice(-MAX_WAITING);
}

/**
 * Records app timelines. Each app's last saved state is loaded once, and no
 * change is detected until then. Changes made while the backend was down are
 * found afterwards. A database outage can lose entries, but never blocks the
 * view.
 */
export class TimelineRecorder {
  readonly #outage: OutageLog;
  readonly #apps = new Map<string, TrackedTimeline>();
  readonly #listeners = new Set<(news: TimelineUpdate) => void>();

  constructor(
    private readonly options: {
      store: TimelineStore;
      logger: LoggerService;
      /** Also receives every observation, for the samples that accompany the timeline. */
      onObserve?: (inputs: AppInputs, view: AppView) => void;
    },
  ) {
    this.#outage = new OutageLog('Timelines', options.logger);
  }

  /**
   * Reports new entries once they are saved. Returns a function that
   * unsubscribes.
   */
  subscribe(listener: (news: TimelineUpdate) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The ID of the app's newest entry, or 0. */
  last(ref: AppRef): number {
    return this.#apps.get(stringifyAppRef(ref))?.last ?? 0;
  }

  /** Records an observation and its assessment. */
  observe(inputs: AppInputs, view: AppView): void {
    this.options.onObserve?.(inputs, view);
    const app = this.#appOf(inputs.ref);
    app.seenAt = inputs.now;
    if (app.marks) advance(app, app.marks, inputs, view);
    // Without the replica history the status can be wrong. The app is assessed
    // again once the history is loaded.
    else if (inputs.incarnations) app.pending = { inputs, view };
    if (!app.isBusy && app.marks !== app.saved) void this.#catchUp(app);
  }

  /**
   * Records a user's action. It does not throw, because the action has already
   * happened.
   */
  async record(ref: AppRef, entry: TimelineEntry): Promise<void> {
    const name = stringifyAppRef(ref);
    let last: number;
    try {
      last = await this.options.store.add(ref, entry);
    } catch (error) {
      this.options.logger.warn(
        `Cannot save this action to the timeline of ${name}: ${entry.sentence}`,
        toError(error),
      );
      return;
    }
    const app = this.#apps.get(name);
    if (app) app.last = last;
    this.#emit({ ref, entries: [entry] });
  }

  /**
   * Keeps replacing the Unknown status that a replica without current data has
   * stored, if this replica knows better. Returns a function that stops that.
   */
  correctUnknown(clock: Clock): () => void {
    const correct = async (): Promise<void> => {
      for (const { ref, status } of await this.options.store.listUnknown()) {
        const app = this.#apps.get(stringifyAppRef(ref));
        if (
          !app?.marks ||
          app.isBusy ||
          app.marks !== app.saved ||
          app.marks.has(UNKNOWN_SINCE_MARK)
        )
          continue;
        app.saved = new Map(app.marks).set(STATUS_MARK, status);
        app.marks = app.saved;
        // The update causes an assessment, which finds the difference.
        this.#emit({ ref, entries: [] });
      }
    };
    let cancel: () => void;
    const schedule = (): void => {
      cancel = clock.after(CORRECTION_MS, () => {
        schedule();
        correct().catch(error => this.#outage.failed(error));
      });
    };
    schedule();
    return () => cancel();
  }

  /** Stops tracking the app. Its stored timeline stays. */
  close(ref: AppRef): void {
    this.#apps.delete(stringifyAppRef(ref));
  }

  #appOf(ref: AppRef): TrackedTimeline {
    const key = stringifyAppRef(ref);
    const known = this.#apps.get(key);
    if (known) return known;
    const app: TrackedTimeline = {
      ref,
      saved: new Map(),
      waiting: [],
      seenAt: '',
      last: 0,
      isBusy: false,
    };
    this.#apps.set(key, app);
    return app;
  }

  /**
   * Loads and saves until the database is up to date. The next observation
   * retries after a failure.
   */
  async #catchUp(app: TrackedTimeline): Promise<void> {
    app.isBusy = true;
    try {
      if (!app.marks) await this.#load(app);
      while (app.marks !== app.saved) await this.#save(app);
      this.#outage.succeeded();
    } catch (error) {
      this.#outage.failed(error);
    } finally {
      app.isBusy = false;
    }
  }

  async #load(app: TrackedTimeline): Promise<void> {
    const { marks: loaded, last } = await this.options.store.load(app.ref);
    const marks = new Map(compact([...loaded]));
    app.marks = marks;
    // A copy, which forces one save and so updates `seen_at`.
    app.saved = new Map(marks);
    // Another process wrote this mark, and nobody has watched since.
    marks.delete(UNKNOWN_SINCE_MARK);
    app.last = last;
    if (app.pending) advance(app, marks, app.pending.inputs, app.pending.view);
    app.pending = undefined;
    this.#emit({ ref: app.ref, entries: [] });
  }

  async #save(app: TrackedTimeline): Promise<void> {
    const { marks = app.saved, waiting, seenAt } = app;
    const { news, last } = await this.options.store.keep(app.ref, {
      marks: diffMarks(app.saved, marks),
      changes: waiting,
      seenAt,
    });
    app.saved = marks;
    app.waiting = app.waiting.filter(change => !waiting.includes(change));
    if (last === app.last) return;
    app.last = last;
    this.#emit({ ref: app.ref, entries: news.map(({ entry }) => entry) });
  }

  #emit(news: TimelineUpdate): void {
    for (const listener of [...this.#listeners]) listener(news);
  }
}
