import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  AppView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  CauseSighting,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway, GatewayError } from '@stateful-apps/backstage-plugin-node';
import {
  causesInLog,
  causesInProbes,
  SuspectLog,
  suspectLogs,
} from '@stateful-apps/engine/status';
import { Clock } from '../lib/clock';

/** Most failures pass within this time, and then no log is read. */
const FIRST_READ_MS = 5_000;
const INTERVAL_MS = 10_000;
/** An app that has been unhealthy for `SLOW_AFTER_MS` is read less often. */
const SLOW_INTERVAL_MS = 40_000;
const SLOW_AFTER_MS = 5 * 60_000;
const DENIED_INTERVAL_MS = 5 * 60_000;
/** An app that flaps is still in one outage, and keeps its causes. */
const FORGET_MS = 30_000;

const TAIL_LINES = 200;
const MAX_BYTES = 256 * 1024;
const TIMEOUT_MS = 15_000;
/** The number of apps whose logs are read at once, one log each. */
const MAX_READERS = 4;

interface UnhealthyApp {
  /** `Clock.elapsed` values. */
  since: number;
  unhealthyAt: number;
  dueAt: number;
  sightings: Map<string, CauseSighting>;
  /** The exited runs whose logs were read, which never change. */
  exits: Map<string, string>;
}

/**
 * Searches the logs of one cluster's unhealthy apps for known causes, and
 * remembers those in probe errors. No log text is kept. A log that cannot be
 * read only leaves the cause unnamed.
 */
export class CauseReader {
  readonly #apps = new Map<string, UnhealthyApp>();
  #readers = 0;

  constructor(
    private readonly options: {
      gateway: Pick<Gateway, 'podLog'>;
      clock: Clock;
      logger: LoggerService;
      /** Called when a log of this app revealed a cause. */
      onCause: (ref: AppRef) => void;
    },
  ) {}

  of(ref: AppRef): CauseSighting[] | undefined {
    const sightings = this.#apps.get(stringifyAppRef(ref))?.sightings;
    return sightings?.size ? [...sightings.values()] : undefined;
  }

  /** Call this after each assessment. Unhealthy apps are assessed every few seconds. */
  observe(inputs: AppInputs, view: AppView): void {
    const key = stringifyAppRef(inputs.ref);
    const now = this.options.clock.elapsed();
    let app = this.#apps.get(key);
    if (view.verdict.state === 'healthy') {
      if (app && now - app.unhealthyAt > FORGET_MS) this.#apps.delete(key);
      return;
    }
    if (!app) {
      app = {
        since: now,
        unhealthyAt: now,
        dueAt: now + FIRST_READ_MS,
        sightings: new Map(),
        exits: new Map(),
      };
      this.#apps.set(key, app);
    }
    app.unhealthyAt = now;
    remember(app, causesInProbes(inputs));
    if (now < app.dueAt || this.#readers >= MAX_READERS) return;
    void this.#readAll(app, inputs, view);
  }

  forget(ref: AppRef): void {
    this.#apps.delete(stringifyAppRef(ref));
  }

  stop(): void {
    this.#apps.clear();
  }

  async #readAll(
    app: UnhealthyApp,
    inputs: AppInputs,
    view: AppView,
  ): Promise<void> {
    const { clock, logger } = this.options;
    const { ref, pods } = inputs;
    const isSlow = clock.elapsed() - app.since > SLOW_AFTER_MS;
    let waitMs = isSlow ? SLOW_INTERVAL_MS : INTERVAL_MS;
    app.dueAt = Infinity;
    this.#readers += 1;
    forgetPods(app, new Set(pods.map(({ uid }) => uid)));
    for (const log of suspectLogs(inputs, view)) {
      if (this.#apps.get(stringifyAppRef(ref)) !== app) break;
      const { pod, container, hasExited } = log;
      const key = `${pod.uid} ${container.name} exit-log`;
      const run = `${container.containerId} ${container.restartCount}`;
      if (hasExited && app.exits.get(key) === run) continue;
      try {
        const lines = await this.#read(ref, log);
        const found = causesInLog(log, lines, { pods, kind: view.kind });
        if (hasExited) {
          app.exits.set(key, run);
          deleteKeys(app.sightings, it => it.startsWith(key));
        }
        remember(app, found);
        if (found.length > 0) this.options.onCause(ref);
      } catch (error) {
        logger.debug(
          `Cannot read the log of ${ref.namespace}/${pod.name}: ${error}`,
        );
        if (error instanceof GatewayError && error.reason === 'forbidden') {
          waitMs = DENIED_INTERVAL_MS;
          break;
        }
      }
    }
    this.#readers -= 1;
    app.dueAt = clock.elapsed() + waitMs;
  }

  async #read(
    { cluster, namespace }: AppRef,
    { pod, container }: SuspectLog,
  ): Promise<string[]> {
    const abort = new AbortController();
    const cancel = this.options.clock.after(TIMEOUT_MS, () => abort.abort());
    const lines: string[] = [];
    let bytes = 0;
    try {
      for await (const line of this.options.gateway.podLog({
        cluster,
        namespace,
        pod: pod.name,
        container: container.name,
        previous: container.state === 'waiting',
        follow: false,
        tailLines: TAIL_LINES,
        signal: abort.signal,
      })) {
        bytes += Buffer.byteLength(line);
        if (bytes > MAX_BYTES) break;
        lines.push(line);
      }
      if (abort.signal.aborted) throw new Error('The request timed out.');
      return lines;
    } finally {
      cancel();
      abort.abort();
    }
  }
}

function remember(app: UnhealthyApp, found: readonly CauseSighting[]): void {
  for (const sighting of found) {
    const { podUid, container, source, code, peerUid } = sighting;
    const key = [podUid, container, source, code, peerUid].join(' ');
    const since = app.sightings.get(key)?.since ?? sighting.at;
    app.sightings.set(key, { ...sighting, since });
  }
}

/** Every key starts with the UID of a pod. */
function forgetPods(app: UnhealthyApp, existing: ReadonlySet<string>): void {
  const isGone = (key: string) => !existing.has(key.split(' ')[0]);
  deleteKeys(app.sightings, isGone);
  deleteKeys(app.exits, isGone);
}

function deleteKeys(
  map: Map<string, unknown>,
  matches: (key: string) => boolean,
): void {
  for (const key of map.keys()) if (matches(key)) map.delete(key);
}
