/** The kinds of stateful app that are told apart. @public */
export type AppKindName = 'consul' | 'web' | 'other';

/**
 * One setting of an app, and where it was read.
 *
 * @public
 */
export interface DetectedSetting {
  /** Name of the setting in the app's own words, for example `data-dir`. */
  name: string;
  /** Value as text; never a secret: keys and tokens say only `set`. */
  value: string;
  /** Where it was read. `config` is configuration that stands in the pod template itself, `ports` the ports of its container, `server` what the running servers say of their own. */
  source:
    | 'args'
    | 'config'
    | 'env'
    | 'ports'
    | 'image'
    | 'default'
    | 'server'
    | 'annotation';
}

/**
 * How to reach the app's own HTTP API in each pod.
 *
 * @public
 */
export interface AppEndpoint {
  container: string;
  scheme: 'http' | 'https';
  port: number;
  /** Port at which the same is served by TLS besides, where one is known. */
  tlsPort?: number;
  /** Consul: the name in its servers' certificates, where it is not `server.dc1.consul`. */
  serverName?: string;
  /** Web: the path to request. Default: `/`. */
  path?: string;
}

/** The directory in which an app keeps its data. @public */
export interface DataDirectory {
  container: string;
  path: string;
  /** Consul runs in dev mode and writes nothing to the directory. */
  inMemory?: true;
  /**
   * A directory that the image declares as a `VOLUME`, which hides a volume
   * mounted above it. Set only if there is such a mount. It is not certain for
   * a custom image, or for a runtime that may ignore the declaration.
   */
  imageVolume?: { path: string; isCertain: boolean };
}

/**
 * What the pod template of a StatefulSet runs.
 *
 * @public
 */
export interface DetectedApp {
  kind: AppKindName;
  settings: DetectedSetting[];
  endpoint?: AppEndpoint;
  /** Directory in which the app keeps its data, and the container that has it. */
  data?: DataDirectory;
  /** Consul: number of servers that it waits for before it bootstraps. */
  bootstrapExpect?: number;
  /** Consul: how its servers are run; left out for other kinds. */
  consul?: ConsulTraits;
  /** Kind `other`: a container that looks like Consul. It is queried, and becomes the app if it reports to be a server. */
  candidate?: DetectedApp;
  /** One sentence for each annotation with an invalid value. */
  annotationErrors?: string[];
}

/** A word of a container's command or arguments that can be told and changed. @public */
export interface ArgumentFacts {
  /** JSON pointer of the word in its container, for example `args/1`. */
  path: string;
  value: string;
}

/** What a command of Consul in a server's container is given. @public */
export interface ConsulCommandAccess {
  /** Whether it is given a token; `unknown` where env comes from elsewhere. */
  token: 'yes' | 'no' | 'unknown';
  /** Whether it is given an `https` address. */
  httpsAddress: 'yes' | 'no' | 'unknown';
}

/**
 * What else the pod template says about Consul's servers, as far as advice
 * rests on it. No value of a key or token is in it.
 *
 * @public
 */
export interface ConsulTraits {
  /** Where further settings may stand that are not read, for example `/consul/config`; empty where all are read. */
  unread: string[];
  /** Whether the template leaves open that the agent is a client of a cluster that runs elsewhere. */
  mayBeClient?: true;
  /** Whether the image is HashiCorp's own, whose defaults are known. */
  isOfficialImage?: true;
  /** Which container of the template it is, counted from 0. */
  container: number;
  /** The list that one more argument of the agent can be added to; left out where it is started by a script. */
  append?: 'command' | 'args';
  /** Whether access control is on; left out where it is not known. */
  acl?: boolean;
  /** `autopilot.min_quorum` as it is read; left out where it is set nowhere that is read. */
  minQuorum?: number;
  /** Whether `leave_on_terminate` is read to be on. */
  leavesOnTerminate: boolean;
  /** What env gives to every command. */
  env: ConsulCommandAccess;
  /** The hook that runs `consul leave` before the container is stopped. */
  preStop?: ConsulCommandAccess;
  /** The word that holds `bootstrap-expect`. */
  bootstrapExpect?: ArgumentFacts;
  /** Each `retry-join` by Kubernetes labels that names its namespace, or names none and so looks in `default`; not those that take it from a variable. */
  joins: Array<{ namespace: string; argument?: ArgumentFacts }>;
  /** Probes whose failure has the kubelet kill the container, and that fail without a leader. */
  leaderProbes: Array<{
    container: string;
    probe: 'livenessProbe' | 'startupProbe';
    /** What it asks, for example `consul operator raft list-peers`. */
    asks: string;
  }>;
  /** Liveness and startup probes that query Consul's API on another port than the template gives it. */
  wrongPortProbes?: Array<{
    probe: 'livenessProbe' | 'startupProbe';
    port: number;
  }>;
  /** What the servers' readiness probe asks, where it fails without a leader: pods are not ready then. */
  readyBy?: string;
  /** The container that runs `consul snapshot agent`. */
  snapshotAgent?: string;
}
