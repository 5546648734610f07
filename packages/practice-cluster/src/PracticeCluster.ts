import { Counters } from './http/Counters';
import { Faults } from './http/Faults';
import { Machines } from './kubelets/Machines';
import { AccessToken } from './machinery/access/AccessToken';
import { StandardUser } from './machinery/access/standardRules';
import { PolicyRule } from './machinery/access/PolicyRule';
import { Clock, ObjectStore, PodRuntime } from './types';

/** The simulation behind the API: objects, clock and kubelets. */
export interface PracticeWorld {
  clock: Clock & { advance(ms: number): void };
  store: ObjectStore;
  runtime: PodRuntime;
  /** Stops and starts the default world's nodes. */
  machines?: Machines;
  /** Enables or disables the default world's storage provisioner. */
  setStorage?(on: boolean): void;
}

export interface PracticeClusterOptions {
  /**
   * The world to serve. Default: the default world, built from `seed` and
   * `storage`.
   */
  world?: PracticeWorld;
  /** Seeds all randomness in the default world. Default 1. */
  seed?: number;
  /** Whether PVCs get volumes in the default world. Default true. */
  storage?: boolean;
  /** Whether the default world's storage takes VolumeSnapshots. Default false; the command enables it. */
  snapshots?: boolean;
  /** Whether the default world has Velero, with two more apps, and `read` may read it. */
  velero?: boolean;
  /**
   * The default world's time when serving starts, in milliseconds since the
   * epoch. Default: now.
   */
  now?: number;
  /**
   * Whether the default world's apps are already running when serving starts.
   * Default true.
   */
  settled?: boolean;
  /** Port on 127.0.0.1. Default 0: a free one. */
  port?: number;
  /** How many times as fast as real time. Default 1. */
  speed?: number;
  /** Time moves only when `advance` is called. */
  manualClock?: boolean;
  /** Overrides the RBAC rules or tokens of the standard users. */
  users?: Partial<
    Record<StandardUser, { token?: string; rules?: PolicyRule[] }>
  >;
  /** Users besides the standard ones. */
  moreTokens?: AccessToken[];
  /** Real milliseconds between the bookmarks of a watch. Default 60 000. */
  bookmarkIntervalMs?: number;
  /**
   * How many past changes per resource a watch can resume from. Default 1000.
   */
  watchWindow?: number;
  /** Called on internal server errors. Default: prints to standard error. */
  onError?: (error: unknown) => void;
}

/** A running practice cluster. */
export interface PracticeCluster extends PracticeWorld {
  /** `http://127.0.0.1:PORT`. */
  url: string;
  /** Bearer tokens of the standard users. */
  tokens: Readonly<Record<StandardUser, string>>;
  faults: Faults;
  counters: Counters;
  /** Moves the cluster's time on. */
  advance(ms: number): void;
  /** A kubeconfig (YAML) for one of the standard users. */
  kubeconfig(user?: StandardUser): string;
  /** Cuts all connections, stops the clock and frees the port. */
  close(): Promise<void>;
}
