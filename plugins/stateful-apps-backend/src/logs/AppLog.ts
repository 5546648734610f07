import {
  AppRef,
  HeldLogEntry,
  insertLogEntries,
  LogEntry,
  LogSource,
  logSourcesOf,
  LogSourceView,
  PodFacts,
  releaseLogEntries,
  whyContainerEnded,
} from '@stateful-apps/backstage-plugin-common';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../lib/clock';
import { Random } from '../watch/types';
import { ContainerLog } from './ContainerLog';
import { LogPart, LogRing } from './LogRing';

/** Logs of so many containers are read at once, each by a connection of its own. */
const MAX_CONTAINERS = 100;

/** Lines to begin with, over all containers. */
const FIRST_LINES = 1_000;
const LEAST_FIRST_LINES = 10;
/** Of a container that has just come up everything is read. */
const ALL_LINES = 5_000;

/** An entry waits so long for others that were written before it. */
const HOLD_MS = 300;
const MOST_HELD = 10_000;
/** At first all wait until every container has answered, or for so long. */
const OPENING_MS = 1_500;

/** What is still to be read of a container that is gone has to come within this time. */
const LEAVE_MS = 10_000;

interface Reading {
  log: ContainerLog;
  source: LogSource;
  stop: AbortController;
  isLeaving: boolean;
}

export interface AppLogOptions {
  ref: AppRef;
  /** Whether to read what was written before the last restart of each container. */
  previous: boolean;
  gateway: Gateway;
  clock: Clock;
  random: Random;
  /** The app's pods as the watches know them now; nothing where the app is gone. */
  pods: () => PodFacts[] | undefined;
}

/** The logs of all containers of one app, as one. However many readers it has, each container's log is read once. */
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
  /** Resolves once the end of each log is there, or has had the time to come. */
  readonly opened = new Promise<void>(resolve => {
    this.#openedNow = resolve;
  });

  constructor(options: AppLogOptions) {
    this.#options = options;
    // No other backend, and none after a restart, gives the same positions.
    this.#ring = new LogRing(options.clock.now() * 1000);
    options.clock.after(OPENING_MS, () => this.#open());
    this.update();
    this.#onState();
  }

  /** Where to begin in order to read all that is kept. */
  get start(): number {
    return this.#ring.start;
  }

  /** Where to begin in order to read only what is to come. */
  get end(): number {
    return this.#ring.end;
  }

  /** Whether a position is one of this log; others are of another backend, or of the time before it was last opened. */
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

  /** Tells of new entries and sources; the answer ends it. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The pods have changed: containers that came up join, others leave once they are read to their end. */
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
    // Where there are too many, those that write come first.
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
        ? Math.max(firstLines, LEAST_FIRST_LINES)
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
      const time = lastTime ?? nanoseconds(new Date(clock.now()).toISOString());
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

  /** Lets go of what came no later than `until`. */
  #release(until: number): void {
    const { ready, held } = releaseLogEntries(this.#held, {
      until,
      most: MOST_HELD,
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
      // The lines of a log follow its head.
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

/** As logs have their instants. */
function nanoseconds(instant: string): string {
  const [seconds, fraction = ''] = instant.replace('Z', '').split('.');
  return `${seconds}.${fraction.padEnd(9, '0')}Z`;
}
