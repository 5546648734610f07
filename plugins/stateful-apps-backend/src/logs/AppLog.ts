import {
  AppRef,
  LogEntry,
  LogSourceView,
} from '@stateful-apps/backstage-plugin-common';
import {
  insertLogEntries,
  PodFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import {
  HeldLogEntry,
  LogSource,
  logSourcesOf,
  releaseLogEntries,
  whenContainerEnded,
  whyContainerEnded,
} from '@stateful-apps/engine/logs';
import { Clock } from '../lib/clock';
import { Random } from '../watch/types';
import { ContainerLog } from './ContainerLog';
import { LogPart, LogRing } from './LogRing';

/** Each container's log takes a connection, so their number is limited. */
const MAX_CONTAINERS = 100;

/** Initial lines, shared by all containers. */
const FIRST_LINES = 1_000;
const MIN_FIRST_LINES = 10;
/**
 * A container that starts later is read from its beginning, up to this limit.
 */
const ALL_LINES = 5_000;

/**
 * Entries are held this long, so that earlier entries of other containers can
 * sort before them.
 */
const HOLD_MS = 300;
const MAX_HELD = 10_000;
/**
 * On opening, entries are held until every container has responded, or at most
 * this long.
 */
const OPENING_MS = 1_500;

/** Time allowed to read the remaining lines of a removed container. */
const LEAVE_MS = 10_000;

interface Reading {
  log: ContainerLog;
  source: LogSource;
  stop: AbortController;
  isLeaving: boolean;
}

export interface AppLogOptions {
  ref: AppRef;
  /** Reads the logs from before each container's last restart. */
  previous: boolean;
  gateway: Gateway;
  clock: Clock;
  random: Random;
  /** The app's current pods, or `undefined` if the app no longer exists. */
  pods: () => PodFacts[] | undefined;
}

/**
 * Merges the logs of an app's containers. Each log is read once, however many
 * clients there are.
 */
export class AppLog {
  readonly #options: AppLogOptions;
  readonly #ring: LogRing;
  readonly #readings = new Map<string, Reading>();
  readonly #listeners = new Set<() => void>();
  #held: HeldLogEntry[] = [];
  #releasing?: () => void;
  #isOpening = true;
  #isStopped = false;
  #sourcesVersion = 1;
  #openedNow: () => void = () => {};
  /** Resolves when the last lines of every log have arrived, or on timeout. */
  readonly opened = new Promise<void>(resolve => {
    this.#openedNow = resolve;
  });

  constructor(options: AppLogOptions) {
    this.#options = options;
    // Positions start from the clock, so they differ between backend replicas
    // and restarts.
    this.#ring = new LogRing(options.clock.now() * 1000);
    options.clock.after(OPENING_MS, () => this.#open());
    this.update();
    this.#onState();
  }

  /** The position of the oldest buffered entry. */
  get start(): number {
    return this.#ring.start;
  }

  /** The position of the next entry. */
  get end(): number {
    return this.#ring.end;
  }

  /**
   * Whether a position belongs to this log, and not to another backend or an
   * earlier opening.
   */
  hasSeen(position: number): boolean {
    return position >= this.#ring.first && position <= this.#ring.end;
  }

  /** Grows whenever {@link sources} change. */
  get sourcesVersion(): number {
    return this.#sourcesVersion;
  }

  get isGone(): boolean {
    return this.#options.pods() === undefined;
  }

  read(position: number): LogPart {
    return this.#ring.read(position);
  }

  entries(): LogEntry[] {
    return insertLogEntries([], this.#ring.all());
  }

  sources(): LogSourceView[] {
    const left = this.#sources().slice(MAX_CONTAINERS);
    const message = `This log is not shown: an app's logs are limited to ${MAX_CONTAINERS} containers.`;
    return [
      ...[...this.#readings.values()].map(({ log }) => log.view),
      ...left.map(({ pod, container }) => ({
        pod,
        container,
        state: 'failed' as const,
        message,
      })),
    ];
  }

  /** Reports new entries and sources. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Call when pods change. Adds new containers, and drops removed ones once
   * they are read to the end.
   */
  update(): void {
    if (this.#isStopped) return;
    const sources = this.#sources();
    const known = new Set(sources.map(({ id }) => id));
    for (const [id, reading] of this.#readings) {
      if (!known.has(id)) this.#leave(id, reading);
    }
    for (const source of sources.slice(0, MAX_CONTAINERS)) {
      if (!this.#readings.has(source.id)) this.#join(source, sources.length);
    }
    if (this.isGone) this.#emit();
  }

  stop(): void {
    this.#isStopped = true;
    this.#releasing?.();
    for (const { stop } of this.#readings.values()) stop.abort();
  }

  #sources(): LogSource[] {
    const { pods, previous } = this.#options;
    // Running containers come first, in case there are too many.
    return logSourcesOf(pods() ?? [], { previous }).sort(
      (a, b) => Number(b.isRunning) - Number(a.isRunning),
    );
  }

  #find(wanted: string): LogSource | undefined {
    return this.#sources().find(({ id }) => id === wanted);
  }

  #join(source: LogSource, count: number): void {
    const firstLines = Math.floor(FIRST_LINES / count);
    const log = new ContainerLog({
      ...this.#options,
      source,
      tailLines: this.#isOpening
        ? Math.max(firstLines, MIN_FIRST_LINES)
        : ALL_LINES,
      now: () => this.#find(source.id),
      onLine: entry => this.#hold(entry),
      onState: () => this.#onState(),
    });
    const stop = new AbortController();
    this.#readings.set(source.id, { log, source, stop, isLeaving: false });
    const { startedAt } = source;
    if (!this.#isOpening && !this.#options.previous && startedAt) {
      this.#note('started', source, nanoseconds(startedAt));
    }
    log.run(stop.signal).then(() => this.#onEnd(source, log));
    this.#onState();
  }

  #leave(id: string, reading: Reading): void {
    if (reading.log.view.state === 'ended') {
      this.#readings.delete(id);
      this.#onState();
    } else if (!reading.isLeaving) {
      reading.isLeaving = true;
      this.#options.clock.after(LEAVE_MS, () => {
        reading.isLeaving = false;
        if (!this.#find(id)) reading.stop.abort();
      });
    }
  }

  #onEnd(source: LogSource, { lastTime }: ContainerLog): void {
    if (this.#isStopped) return;
    const { clock, pods, previous } = this.#options;
    if (!previous) {
      const endedAt = whenContainerEnded(pods() ?? [], source);
      // Kubernetes reports whole seconds, so the last line can be later.
      const time =
        [lastTime ?? [], endedAt ? nanoseconds(endedAt) : []]
          .flat()
          .sort()
          .at(-1) ?? nanoseconds(new Date(clock.now()).toISOString());
      this.#note(
        'ended',
        source,
        time,
        whyContainerEnded(pods() ?? [], source),
      );
    }
    this.update();
  }

  #note(
    note: NonNullable<LogEntry['note']>,
    { pod, container }: LogSource,
    time: string,
    text = '',
  ): void {
    this.#hold({ time, pod, container, text, note });
  }

  #hold(entry: LogEntry): void {
    if (this.#isStopped) return;
    this.#held.push({ entry, since: this.#options.clock.now() });
    this.#releaseSoon();
  }

  #releaseSoon(): void {
    this.#releasing ??= this.#options.clock.after(HOLD_MS, () => {
      this.#releasing = undefined;
      this.#release(
        this.#isOpening ? -Infinity : this.#options.clock.now() - HOLD_MS,
      );
    });
  }

  /** Releases the entries that arrived no later than `until`. */
  #release(until: number): void {
    const { ready, held } = releaseLogEntries(this.#held, {
      until,
      most: MAX_HELD,
    });
    this.#held = held;
    if (held.length > 0) this.#releaseSoon();
    if (ready.length === 0) return;
    this.#ring.push(ready);
    this.#emit();
  }

  #onState(): void {
    this.#sourcesVersion += 1;
    const states = [...this.#readings.values()].map(
      ({ log }) => log.view.state,
    );
    if (this.#isOpening && !states.includes('opening')) {
      // Lines arrive shortly after the response headers.
      this.#options.clock.after(HOLD_MS, () => this.#open());
    }
    this.#emit();
  }

  #open(): void {
    if (!this.#isOpening) return;
    this.#isOpening = false;
    this.#release(Infinity);
    this.#openedNow();
  }

  #emit(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}

/** Pads a timestamp to the nanosecond format of log lines. */
function nanoseconds(instant: string): string {
  const [seconds, fraction = ''] = instant.replace('Z', '').split('.');
  return `${seconds}.${fraction.padEnd(9, '0')}Z`;
}
