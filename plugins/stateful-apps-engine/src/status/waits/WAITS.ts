import { EventFacts, VolumeSnapshotFacts, WaitView } from '../../common';

const MINUTE_MS = 60_000;

/** What a pod that does not run can wait for: how long that usually takes, and when waiting no longer helps. */
export const WAITS: Record<
  WaitView['for'],
  { usualMs?: number; limitMs: number; sentence: string; outlook: string }
> = {
  // The limit is that of both autoscalers for a node to register.
  node: {
    usualMs: 4 * MINUTE_MS,
    limitMs: 15 * MINUTE_MS,
    sentence: 'A node is being added for the pod.',
    outlook: 'a new node usually takes 3 to 4 minutes, and can take 15',
  },
  // The limit is the scheduler's for binding a volume.
  provisioner: {
    usualMs: MINUTE_MS,
    limitMs: 10 * MINUTE_MS,
    sentence: 'The pod waits for a volume to be provisioned.',
    outlook: 'a new volume usually takes less than a minute',
  },
  attachment: {
    usualMs: 6 * MINUTE_MS,
    limitMs: 8 * MINUTE_MS,
    sentence: 'The pod waits for a volume to detach from its previous node.',
    outlook:
      'Kubernetes detaches it after about six minutes, so do not force a detach',
  },
  restore: {
    limitMs: 12 * 60 * MINUTE_MS,
    sentence: 'The pod waits for the storage driver to restore its volume.',
    outlook: 'copying a large volume can take hours',
  },
};

/**
 * The limits of a temporary pod if no wait is announced. Its events may be
 * unknown, so a node gets the benefit of the doubt. Replicas have `THRESHOLDS`.
 */
export const UNANNOUNCED_MS = {
  unscheduled: 10 * MINUTE_MS,
  /** Long enough to pull a large image. */
  starting: 3 * MINUTE_MS,
};

/** A wait that an event has announced. */
export interface Wait {
  for: WaitView['for'];
  /** Its first announcement, in milliseconds, so that repeated events extend nothing. */
  since: number;
  /** The latest word of its source. */
  event: EventFacts;
  /** Set if that event gives up, or if the source has stayed silent. */
  isAbandoned?: boolean;
  /** The snapshot that should fill the volume, if it has an error. */
  failedSource?: VolumeSnapshotFacts;
}

/** Whether waiting still helps. */
export function isLasting(wait: Wait, now: number): boolean {
  return !wait.isAbandoned && now - wait.since <= WAITS[wait.for].limitMs;
}
