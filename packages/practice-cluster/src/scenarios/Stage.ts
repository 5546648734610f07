import { KubeObject } from '../types';

/** What a server answers to one request. */
export interface StageAnswer {
  status: number;
  text: string;
}

/**
 * The app's status from the plugin's API, reduced to the fields that scenarios
 * use.
 */
export interface StageView {
  verdict: {
    state: string;
    reason: string;
    sentence?: string;
    evidence: readonly object[];
  };
  /** Omitted for apps without a quorum. Unknown counts are omitted too. */
  quorum?: { voters?: number; aliveVoters?: number };
}

/** A repair plan, reduced to the fields that scenarios use. */
export interface StagePlan {
  /** The precheck that failed. */
  refusedBy?: string;
  /** The shell commands for an operator, in order. */
  steps: Array<{ commands: string[] }>;
}

/** The result of an operator's command. */
export interface StageResult {
  code: number;
  output: string;
}

/** A forecast, reduced to the fields that scenarios use. */
export interface StageForecast {
  outcome: string;
  sentence: string;
  /** The status reason that the app would then have. */
  verdict?: string;
  steps: Array<{
    quorum?: { voters?: number };
    blockers: ReadonlyArray<{ reason: string }>;
  }>;
}

/**
 * The recommended order for draining the app's nodes, reduced to the fields
 * that scenarios use.
 */
export interface StageDrainOrder {
  /** Each with the names of its pods, the first to drain first. */
  nodes: ReadonlyArray<{ node: string; identities: readonly string[] }>;
}

/** Something that is done to a cluster. */
export type Deed =
  /** A grace period of 0 force-deletes. Default: the pod's own grace period. */
  | { kind: 'delete-pods'; pods: readonly string[]; graceSeconds?: number }
  | { kind: 'delete-claims'; pods: readonly string[] }
  | { kind: 'kill-container'; pod: string }
  /** Suspends or resumes the server's process. */
  | { kind: 'signal-server'; pod: string; signal: 'STOP' | 'CONT' }
  | { kind: 'node'; node: string; verb: NodeVerb }
  /** Cordons the node and evicts these pods. */
  | { kind: 'drain'; node: string; pods: readonly string[] }
  /** Makes the node schedulable again. */
  | { kind: 'uncordon'; node: string }
  | { kind: 'storage'; on: boolean }
  /** A strategic merge patch of the StatefulSet. */
  | { kind: 'patch-set'; patch: object };

export type NodeVerb =
  | 'stop'
  | 'power-cut'
  | 'start'
  | 'unplug'
  | 'plug'
  | 'block-raft'
  | 'unblock-raft';

/**
 * A cluster with one app, on which scenarios run. It is implemented for the
 * practice cluster and for a real cluster.
 */
export interface ClusterStage {
  /**
   * The node that will fail, if it is fixed in advance. A follower on it
   * becomes `follower-1`.
   */
  readonly node?: string;
  /** The app's namespace. */
  readonly namespace: string;
  /** Milliseconds; only differences mean something. */
  now(): number;
  /** Lets time pass. */
  pass(ms: number): Promise<void>;
  /** Pods of the StatefulSet. */
  pods(): Promise<KubeObject[]>;
  /** Undefined if the pod cannot be reached, or does not answer in time. */
  ask(
    pod: string,
    path: string,
    put?: string,
  ): Promise<StageAnswer | undefined>;
  /** Undefined while the plugin's API does not know the app. */
  view(): Promise<StageView | undefined>;
  /** Absent if the stage has no backend. */
  forecast?(question: object): Promise<StageForecast>;
  /** Absent if the stage has no backend. */
  drainOrder?(): Promise<StageDrainOrder>;
  /** Waits for other scenarios that share the resource that will fail. */
  begin?(): Promise<void>;
  /** Performs the action. Returns the cause, in one word, if it was refused. */
  act(deed: Deed): Promise<string | undefined>;
  /**
   * Undefined while the plugin's API does not know the app, or if the stage has
   * no backend.
   *
   * @param request - the plan's query string.
   */
  plan(request: string): Promise<StagePlan | undefined>;
  /**
   * Runs an operator's script. The working directory persists between calls.
   */
  type(script: string): Promise<StageResult>;
}
