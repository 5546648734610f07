import { AdviceSource } from './advice';
import { AppAddress } from './ref';

/**
 * Whether one node failure can take down several pods.
 *
 * - `kept`: a required scheduling rule keeps them on different nodes.
 * - `by-chance`: they are on different nodes, but nothing enforces that.
 * - `shared`: some pods share a node.
 *
 * @public
 */
export interface ApartView {
  verdict: 'kept' | 'by-chance' | 'shared';
  sentence: string;
}

/** @public */
export interface SetView {
  replicas: number;
  readyReplicas: number;
  startOrdinal: number;
  /** Omitted for the default, OrderedReady. */
  podManagementPolicy?: 'Parallel';
  /** Omitted for the default, RollingUpdate. */
  updateStrategy?: 'OnDelete';
  /** An update strategy that the plugin does not support. */
  unknownStrategy?: string;
  /** The tool that manages the StatefulSet. @remarks `inline: true` */
  source?: AdviceSource;
  partition?: number;
  /**
   * persistentVolumeClaimRetentionPolicy. Absent if both fields are the default,
   * Retain.
   */
  claimRetention?: {
    whenDeleted: 'Retain' | 'Delete';
    whenScaled: 'Retain' | 'Delete';
  };
  currentRevision?: string;
  /** Omitted if it equals currentRevision. */
  updateRevision?: string;
  /** A summary of the rollout. Absent if none is in progress. */
  rollout?: string;
  service: string;
  /** The plugin created the app, and so can change and delete it. */
  isCreated?: true;
  /**
   * The Service through which clients reach the app. Absent if no Service or port
   * of the app is known.
   */
  address?: AppAddress;
  /** `unknown` without permission to list Services. */
  serviceHeadless: 'yes' | 'no' | 'missing' | 'unknown';
  /** PodDisruptionBudgets. @remarks `omitted: if empty, minItems: 1` */
  budgets: Array<{ name: string; disruptionsAllowed: number }>;
  /**
   * Whether one node failure can take down several pods. Omitted for a single pod,
   * or if it is unknown what spreads the pods.
   */
  apart?: ApartView;
}
