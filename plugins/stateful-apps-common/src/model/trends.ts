import { HealthState } from './health';

/** The time ranges of the history and the trend charts. @public */
export type TrendRange = '1h' | '24h' | '7d';

/** The length of each range, in milliseconds. */
export const TREND_RANGE_MS: Readonly<Record<TrendRange, number>> = {
  '1h': 3_600_000,
  '24h': 24 * 3_600_000,
  '7d': 7 * 24 * 3_600_000,
};

/** A period in which an app or a replica was observed in one state. @public */
export interface StateSpan {
  /** @remarks `format: date-time` */
  from: string;
  /** @remarks `format: date-time` */
  to: string;
  state: HealthState;
  /** Set if the replica was the Raft leader. */
  isLeader?: true;
}

/** The states of an app or a replica over time. @public */
export interface StateLane {
  /** Absent in the lane of the app itself. */
  ordinal?: number;
  /** Oldest first. Time that no span covers was not observed. @remarks `maxItems: 200` */
  spans: StateSpan[];
}

/** A pod replacement, the start or end of a repair, or a backup. @public */
export interface TrendEvent {
  at: string;
  type: 'replacement' | 'repair' | 'backup' | 'backup-failed';
  /** The replica whose pod was replaced. */
  ordinal?: number;
  /** The timeline's message for a replacement or a repair. */
  message?: string;
}

/** One line of a chart. @public */
export interface TrendSeries {
  /** The name of the pod, the volume or the app. */
  name: string;
  /** The highest sample in each step, starting at `from`. `null` if there is no sample. */
  values: Array<number | null>;
}

/** The lines of one chart. @public */
export interface TrendMetric {
  /** The five series with the highest peaks, sorted by name. @remarks `maxItems: 5` */
  series: TrendSeries[];
  /** The number of series that have samples in the range, including those not returned. */
  total: number;
}

/** Response of `GET /apps/{cluster}/{namespace}/{name}/trends`. @public */
export interface TrendsView {
  range: TrendRange;
  /** The start of the range, rounded down to a whole step. @remarks `format: date-time` */
  from: string;
  /** The end of the range: when the response was built. */
  asOf: string;
  /** The time between two values of a series. */
  stepMs: number;
  /** The app's lane, then one lane for each replica that was observed in the range. */
  lanes: StateLane[];
  /** Oldest first. Each step has at most one backup and one failed backup. */
  events: TrendEvent[];
  /** Raft log entries that each server is behind the leader. */
  replicationLag: TrendMetric;
  /** Raft log entries committed per second. */
  writeRate: TrendMetric;
  /** Bytes used on each volume. */
  volumeUsage: TrendMetric;
  /** Bytes of the successful backups. */
  backupSize: TrendMetric;
}
