import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  AppView,
  HealthState,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { Clock } from '../../lib/clock';
import { OutageLog } from '../../lib/database/OutageLog';
import { chunkRows } from '../../lib/database/queries';
import { AppStore } from '../../status/AppStore';
import { ClusterDirectory } from '../../status/sources';
import {
  addState,
  addValue,
  APP_LANE,
  emptyHour,
  encodeSlot,
  hourOf,
  HourSamples,
  mergeHour,
  SLOT_MS,
} from './hourSamples';
import { nextReadings, Readings } from './readings';
import { TrendTable } from './TrendTable';

/** A crash loses at most this much, which then shows as a gap. */
const SAVE_INTERVAL_MS = 300_000;
/** Apps are unknown until their first probe. Recording that would overwrite what other backend replicas saw. */
const WARM_UP_MS = 30_000;

interface BufferedHour {
  ref: AppRef;
  hour: number;
  samples: HourSamples;
}

/**
 * Samples the views and probes that the backend already has. Memory holds the
 * current hour of each app, and the previous hour until it is saved.
 */
export class TrendRecorder {
  readonly #outage: OutageLog;
  readonly #readings = new Map<string, Readings>();
  readonly #buffer = new Map<string, BufferedHour>();
  #saving?: Promise<void>;
  #cancelTick?: () => void;
  #unsubscribe?: () => void;

  constructor(
    private readonly options: {
      table: TrendTable;
      apps: AppStore;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    this.#outage = new OutageLog('Trend samples', options.logger);
  }

  /** Takes the metrics from an assessment. */
  observe(inputs: AppInputs, view: AppView): void {
    const key = stringifyAppRef(view.ref);
    const previous = this.#readings.get(key);
    this.#readings.set(key, nextReadings(previous, inputs, view));
  }

  /** Samples every app once per slot, and on each change so that no short state is missed. */
  start(clusters: Pick<ClusterDirectory, 'asOf'>): void {
    const { clock, apps } = this.options;
    const startedAt = clock.elapsed();
    let savedAt = startedAt;
    const sample = (view: AppView) => {
      if (view.verdict.reason === 'StillLoading') return;
      const now = clock.now();
      // While the API server is unreachable, the view only repeats old data.
      const asOf = clusters.asOf(view.ref.cluster, view.ref.namespace);
      if (now - Date.parse(asOf) > SLOT_MS) return;
      this.#sample(view, now, clock.elapsed() - startedAt < WARM_UP_MS);
    };
    const tick = () => {
      this.#cancelTick = clock.after(SLOT_MS - (clock.now() % SLOT_MS), tick);
      for (const { view } of apps.records()) sample(view);
      for (const [key, { hour }] of this.#buffer) {
        if (hour < hourOf(clock.now()) - 1) this.#buffer.delete(key);
      }
      if (clock.elapsed() - savedAt < SAVE_INTERVAL_MS) return;
      savedAt = clock.elapsed();
      void this.#save();
    };
    this.#unsubscribe = apps.subscribe(change => {
      if (change.type === 'changed') sample(change.record.view);
      else this.#readings.delete(stringifyAppRef(change.ref));
    });
    tick();
  }

  /** Stops sampling and saves what is in memory. */
  async stop(): Promise<void> {
    this.#cancelTick?.();
    this.#unsubscribe?.();
    await this.#saving;
    await this.#save();
  }

  /** The saved and the unsaved samples of an app by hour, from `fromMs` on. */
  async read(ref: AppRef, fromMs: number): Promise<Map<number, HourSamples>> {
    const current = hourOf(this.options.clock.now());
    // Taken first, because a save can remove the previous hour during the query.
    const unsaved = [current - 1, current].flatMap(
      hour => this.#buffer.get(bufferKey(ref, hour)) ?? [],
    );
    const hours = await this.options.table.list(ref, hourOf(fromMs));
    for (const { hour, samples } of unsaved) {
      hours.set(hour, mergeHour(hours.get(hour) ?? emptyHour(), samples));
    }
    return hours;
  }

  #sample(view: AppView, now: number, isWarmingUp: boolean): void {
    const { ref, verdict, identities } = view;
    const hour = hourOf(now);
    const key = bufferKey(ref, hour);
    const entry = this.#buffer.get(key) ?? { ref, hour, samples: emptyHour() };
    this.#buffer.set(key, entry);
    const add = (lane: string, state: HealthState, isLeader?: boolean) => {
      if (isWarmingUp && state === 'unknown') return;
      addState(entry.samples, lane, now, encodeSlot(state, isLeader));
    };
    add(APP_LANE, verdict.state);
    for (const { ordinal, state, member } of identities) {
      add(String(ordinal), state, member?.raft === 'leader');
    }
    const readings = this.#readings.get(stringifyAppRef(ref))?.items ?? [];
    for (const reading of readings) {
      if (reading.expiresAt < now) continue;
      addValue(entry.samples, reading.key, now, reading.value);
    }
  }

  #save(): Promise<void> {
    this.#saving ??= this.#saveBuffer().finally(() => {
      this.#saving = undefined;
    });
    return this.#saving;
  }

  /** Never rejects: what was not saved stays in memory for the next attempt. */
  async #saveBuffer(): Promise<void> {
    const current = hourOf(this.options.clock.now());
    try {
      for (const part of chunkRows([...this.#buffer])) {
        await Promise.all(
          part.map(async ([key, { ref, hour, samples }]) => {
            await this.options.table.merge(ref, hour, samples);
            if (hour < current) this.#buffer.delete(key);
          }),
        );
      }
      this.#outage.succeeded();
    } catch (error) {
      this.#outage.failed(error);
    }
  }
}

function bufferKey(ref: AppRef, hour: number): string {
  return `${hour} ${stringifyAppRef(ref)}`;
}
