import {
  AdviceSource,
  Evidence,
  IdentityChange,
  ServerPin,
  UnconfirmedHost,
} from '../../common';
import { ConsulFinding } from '../../status/consul/assessConsul';
import { StrandedServer } from '../../status/consul/strandedServers';
import { AssessContext } from '../../status/context';
import { Rollout } from '../../status/rollout/rollout';

/**
 * Whether an excluded server can start again with its old data.
 *
 * - `fenced`: it never can.
 * - `waiting`: the proof needs more time.
 * - `open`: it may be running or return, and an operator must act.
 */
export interface Fence {
  state: 'fenced' | 'waiting' | 'open';
  /** The rest of a sentence that begins with the server's name. */
  why: string;
  evidence: Evidence[];
  /** A command that shows the state, or records an operator's confirmation. */
  command?: string;
  /** The host that someone must confirm to be off. */
  unconfirmed?: UnconfirmedHost;
  /** The replica whose pod on a lost node must be force-deleted. */
  held?: { name: string; ordinal: number };
  /** The node whose Lease proves that the server has stopped. */
  lease?: string;
  /** When the server will count as fenced, if only time is missing. Unix milliseconds. */
  fencedAt?: number;
}

/** A server that was, or may have been, a Raft peer. */
export interface KnownServer {
  /** Absent if the server was never queried. */
  nodeId?: string;
  name: string;
  /** Its last address in Raft or gossip, without the port. */
  host?: string;
  /** The termination of its pod, if that is the only record of the server. */
  ending?: PodTermination;
  /** Set if the server is known only from gossip. */
  isGossip?: true;
}

/** A known server that did not survive. */
interface LostServer extends KnownServer {
  fence: Fence;
}

/**
 * A server of the StatefulSet that responds and is a Raft peer, and so has the
 * data.
 */
export interface Survivor {
  ordinal: number;
  /** Name of its pod. */
  name: string;
  nodeId: string;
  /** Its name in Consul. */
  nodeName: string;
  /** `ip:port` of the Raft transport in its current pod. */
  address: string;
  lastTerm: number;
  lastIndex: number;
  /** See `SurvivorView`. */
  isLogHidden?: true;
  /** The Raft protocol version, if reported. */
  protocolVersion?: number;
  /** The leader that it reports; `''` for none. */
  leader?: string;
  isLeader: boolean;
  /** Identifies the exact process that has the data. */
  pin: ServerPin;
  /** Image of its container. */
  image: string;
  /** Whether its container restarts, and keeps the data. */
  keepsData: boolean;
  /** When it was queried, ISO 8601. */
  askedAt: string;
}

/** The inputs of the prechecks and steps of a quorum repair. */
export interface RepairFacts {
  context: AssessContext;
  consul: ConsulFinding;
  rollout: Rollout;
  /** The tool that manages the StatefulSet, such as Argo CD. */
  source?: AdviceSource;
  /** The most up-to-date server first. */
  survivors: readonly Survivor[];
  /** Pods whose servers respond and are empty. */
  newcomers: readonly string[];
  /** Running pods whose servers do not report their Raft log. */
  silent: readonly string[];
  /** Why a server that has data and cannot check tokens is no survivor. */
  hiddenLogRefusal?: string;
  lost: readonly LostServer[];
  stranded: readonly StrandedServer[];
}

/** A pod that no longer exists, and when that was observed. */
export type PodTermination = Omit<IdentityChange, 'to'>;
