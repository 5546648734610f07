import {
  ClaimFacts,
  VolumeUsageFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { USAGE_LAG_MS } from '@stateful-apps/engine/status';

/** One measurement of a volume. */
export type UsageSample = Omit<VolumeUsageFacts, 'podUid' | 'volume'>;

const WINDOW_MS = 6 * 3_600_000;
/** Keeps a window at 72 points per PVC. */
const STEP_MS = 300_000;
/** An operation expands a new PVC within five minutes. */
const NEW_CLAIM_MS = 300_000 + USAGE_LAG_MS;

type Point = [time: number, usedBytes: number];

/**
 * The samples of one volume. They count only while its PVC keeps its UID and
 * size, so a resize or a new PVC restarts the fit.
 */
export class UsageSamples {
  #claim?: Pick<ClaimFacts, 'uid' | 'actualBytes'>;
  /** Since when the volume has been the same, as far as is known. */
  #since = -Infinity;
  /** The largest capacity that counts as the size before a resize, and when to stop ignoring it. */
  #before = { capacityBytes: 0, until: -Infinity };
  #points: Point[] = [];
  #latest?: UsageSample;

  add(sample: UsageSample, claim: ClaimFacts | undefined, now: number): void {
    if (claim) this.#follow(claim, now);
    const time = Date.parse(sample.at);
    const isBeforeResize =
      sample.capacityBytes <= this.#before.capacityBytes &&
      now < this.#before.until;
    if (isBeforeResize || time < Date.parse(claim?.creationTimestamp ?? '')) {
      return;
    }
    const point: Point = [time, sample.usedBytes];
    // A source may repeat a sample, which must not count twice.
    const earlier = this.#points.filter(
      ([at]) => at < time && time - at <= WINDOW_MS,
    );
    const isDue = time - (earlier.at(-1)?.[0] ?? -Infinity) >= STEP_MS;
    this.#points = claim && isDue ? [...earlier, point] : earlier;
    const own = fitGrowth([...earlier, point]);
    // The fit of Prometheus survives a restart of the backend, but not a resize.
    const covered = sample.growth?.observedSeconds ?? 0;
    const isLonger =
      covered > (own?.observedSeconds ?? 0) + STEP_MS / 1000 &&
      now - covered * 1000 >= this.#since;
    const growth = isLonger ? sample.growth : own;
    this.#latest = confirmed({ ...sample, growth }, [...earlier, point]);
  }

  /** The newest sample, unless the PVC was resized or replaced after it. */
  latest(claim: ClaimFacts | undefined): UsageSample | undefined {
    return !claim || !this.#claim || this.#isSame(claim)
      ? this.#latest
      : undefined;
  }

  #isSame({ uid, actualBytes }: ClaimFacts): boolean {
    return uid === this.#claim?.uid && actualBytes === this.#claim.actualBytes;
  }

  #follow(claim: ClaimFacts, now: number): void {
    if (this.#isSame(claim)) return;
    const { uid, actualBytes, creationTimestamp = '' } = claim;
    const isResized = uid === this.#claim?.uid;
    this.#since = isResized ? now : Date.parse(creationTimestamp) || -Infinity;
    // The file system grows before the PVC reports it, so the latest sample may already have the new size.
    const halfway =
      ((this.#claim?.actualBytes ?? Infinity) + (actualBytes ?? Infinity)) / 2;
    // A new PVC may be expanded before its first sample, so only the mismatch in size shows that a sample is older.
    this.#before =
      isResized && this.#latest
        ? {
            capacityBytes: Math.min(this.#latest.capacityBytes, halfway),
            until: now + USAGE_LAG_MS,
          }
        : {
            capacityBytes: (actualBytes ?? 0) / 2,
            until: Date.parse(creationTimestamp) + NEW_CLAIM_MS,
          };
    this.#claim = { uid, actualBytes };
    this.#points = [];
    this.#latest = undefined;
  }
}

/**
 * The lower of the slopes of all points and of their later half, so that a
 * one-time copy does not count as growth for six hours.
 */
function fitGrowth(points: Point[]): UsageSample['growth'] {
  const observedSeconds = (points.at(-1)![0] - points[0][0]) / 1000;
  if (observedSeconds <= 0) return undefined;
  const later = points.slice(Math.floor((points.length - 1) / 2));
  const bytesPerSecond = Math.min(slopeOf(points), slopeOf(later));
  return { bytesPerSecond, observedSeconds };
}

/**
 * Limits the growth to that of the recent past, which reaches as far back as
 * the forecast looks ahead. A volume that has not grown for ten minutes is not
 * full in three.
 */
function confirmed(sample: UsageSample, points: Point[]): UsageSample {
  const { growth, capacityBytes, usedBytes } = sample;
  if (!growth || growth.bytesPerSecond <= 0) return sample;
  const available = sample.availableBytes ?? capacityBytes - usedBytes;
  const aheadMs = (1000 * available) / growth.bytesPerSecond;
  const from = points.at(-1)![0] - Math.max(aheadMs, 2 * STEP_MS);
  const start = points.filter(([time]) => time <= from).length - 1;
  if (start < 0) return sample;
  const bytesPerSecond = Math.min(
    growth.bytesPerSecond,
    slopeOf(points.slice(start)),
  );
  return { ...sample, growth: { ...growth, bytesPerSecond } };
}

/** Least squares, in bytes per second. */
function slopeOf(points: Point[]): number {
  const mean = points.reduce((sum, [time]) => sum + time, 0) / points.length;
  let covariance = 0;
  let variance = 0;
  for (const [time, usedBytes] of points) {
    covariance += (time - mean) * (usedBytes - points[0][1]);
    variance += (time - mean) ** 2;
  }
  return variance > 0 ? (1000 * covariance) / variance : 0;
}
