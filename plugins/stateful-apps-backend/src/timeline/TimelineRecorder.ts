import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  AppInputs,
  AppRef,
  AppView,
  nextTimeline,
  stringifyAppRef,
  TimelineChange,
  TimelineEntry,
  TimelineMarks,
} from '@stateful-apps/backstage-plugin-common';
import { OutageLog } from '../lib/database/OutageLog';
import { TimelineStore } from './TimelineStore';

/** Marks that differ, with their later values; without one where they are gone. */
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

/** Changes that wait for a database that does not answer. */
const MAX_WAITING = 100;

/** What subscribers are told of one app. */
export interface TimelineUpdate {
  ref: AppRef;
  /** Entries that this replica was the first to tell; none where others were, or where the timeline was only loaded. */
  entries: readonly TimelineEntry[];
}

interface KeptTimeline {
  ref: AppRef;
  /** Left out until it is loaded. */
  marks?: TimelineMarks;
  /** The marks that the database has of this replica. */
  saved: TimelineMarks;
  waiting: TimelineChange[];
  /** When it was last seen. */
  seenAt: string;
  last: number;
  isBusy: boolean;
}

/**
 * Follows what happens to the apps. What was last seen of an app is loaded once;
 * until then nothing counts as a change, and what changed while the backend was
 * down is found afterwards. A database that does not answer costs the memory,
 * never the view.
 */
export class TimelineRecorder {
  readonly #store: TimelineStore;
  readonly #logger: LoggerService;
  readonly #outage: OutageLog;
  readonly #onObserve?: (inputs: AppInputs, view: AppView) => void;
  readonly #apps = new Map<string, KeptTimeline>();
  readonly #listeners = new Set<(news: TimelineUpdate) => void>();

  constructor(options: {
    store: TimelineStore;
    logger: LoggerService;
    /** Also receives every observation, for the samples that accompany the timeline. */
    onObserve?: (inputs: AppInputs, view: AppView) => void;
  }) {
    this.#onObserve = options.onObserve;
    this.#store = options.store;
    this.#logger = options.logger;
    this.#outage = new OutageLog('Timelines', options.logger);
  }

  /** Tells of what is new, once it is kept; the answer ends it. */
  subscribe(listener: (news: TimelineUpdate) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Number of the newest entry of an app, 0 where none is known. */
  last(ref: AppRef): number {
    return this.#apps.get(stringifyAppRef(ref))?.last ?? 0;
  }

  /** Takes in an observation, and what was concluded from it. */
  observe(inputs: AppInputs, view: AppView): void {
    this.#onObserve?.(inputs, view);
    const app = this.#appOf(inputs.ref);
    app.seenAt = inputs.now;
    if (app.marks) {
      const next = nextTimeline(app.marks, inputs, view);
      app.marks = next.marks;
      app.waiting = [...app.waiting, ...next.changes].slice(-MAX_WAITING);
    }
    if (!app.isBusy && app.marks !== app.saved) void this.#catchUp(app);
  }

  /** Keeps what somebody did through this plugin. It is done, whether or not it can be remembered. */
  async record(ref: AppRef, entry: TimelineEntry): Promise<void> {
    const name = stringifyAppRef(ref);
    let last: number;
    try {
      last = await this.#store.add(ref, entry);
    } catch (error) {
      this.#logger.warn(
        `Cannot save this action to the timeline of ${name}: ${entry.sentence}`,
        toError(error),
      );
      return;
    }
    const app = this.#apps.get(name);
    if (app) app.last = last;
    this.#emit({ ref, entries: [entry] });
  }

  /** The app is not followed any more; what is remembered of it stays. */
  close(ref: AppRef): void {
    this.#apps.delete(stringifyAppRef(ref));
  }

  #appOf(ref: AppRef): KeptTimeline {
    const key = stringifyAppRef(ref);
    const known = this.#apps.get(key);
    if (known) return known;
    const app: KeptTimeline = {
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

  /** Loads and saves what there is to load and to save, also what is seen meanwhile. What fails is tried again with the next observation. */
  async #catchUp(app: KeptTimeline): Promise<void> {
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

  async #load(app: KeptTimeline): Promise<void> {
    const { marks, last } = await this.#store.load(app.ref);
    app.marks = marks;
    // Not the same object, so that the database hears that the app is still there.
    app.saved = new Map(marks);
    app.last = last;
    this.#emit({ ref: app.ref, entries: [] });
  }

  async #save(app: KeptTimeline): Promise<void> {
    const { marks = app.saved, waiting, seenAt } = app;
    const { news, last } = await this.#store.keep(app.ref, {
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
