import { ConsulFinding } from '../../../assess/consul/assessConsul';
import { AssessContext } from '../../../assess/context';
import { Rollout } from '../../../assess/rollout';
import { AdviceSource, Evidence, ServerPin } from '../../../model';
import { PodTermination } from './knownServers';

/**
 * Whether a server that is left out can start again with its old data.
 *
 * - `fenced`: it never can.
 * - `waiting`: the proof takes some more time.
 * - `open`: it may run, or come back, and somebody has to see to it.
 *
 * @internal
 */
export interface Fence {
  state: 'fenced' | 'waiting' | 'open';
  /** Why, as the end of a sentence that begins with the server's name. */
  why: string;
  evidence: Evidence[];
  /** The command by which a person sees it, or says what only a person can know. */
  command?: string;
  /** The node whose Lease tells it. */
  lease?: string;
}

/** A server that was in raft, or may have been. @internal */
export interface KnownServer {
  /** Left out where it was never asked. */
  nodeId?: string;
  name: string;
  /** Where raft or gossip had it last, without the port. */
  host?: string;
  /** Of its pod, where nothing else tells of it. */
  ending?: PodTermination;
  /** Set where only gossip tells of it. */
  isGossip?: true;
}

/** A server that was in raft once, or may have been, and that is no survivor. @internal */
interface LostServer extends KnownServer {
  fence: Fence;
}

/** A server of the set that answers and has a part in raft, and so the data. @internal */
export interface Survivor {
  ordinal: number;
  /** Name of its pod. */
  name: string;
  nodeId: string;
  /** Its name in Consul. */
  nodeName: string;
  /** `ip:port` of the raft transport, at its present pod. */
  address: string;
  lastTerm: number;
  lastIndex: number;
  /** Version of raft's protocol, where it tells. */
  protocolVersion?: number;
  /** What it answers for the leader; `''` for none. */
  leader?: string;
  isLeader: boolean;
  /** The process that has the data, and no other. */
  pin: ServerPin;
  /** Image of its container. */
  image: string;
  /** Whether its data outlive its container. */
  keepsData: boolean;
  /** When it was asked, ISO 8601. */
  askedAt: string;
}

/** Everything that the guards and the steps of a repair look at. @internal */
export interface RepairFacts {
  context: AssessContext;
  consul: ConsulFinding;
  rollout: Rollout;
  /** The tool that makes the objects from a source of its own. */
  source?: AdviceSource;
  /** The furthest ahead first. */
  survivors: readonly Survivor[];
  /** Names of the pods whose servers answer and are empty. */
  newcomers: readonly string[];
  /** Names of the pods whose servers run and do not tell their log. */
  silent: readonly string[];
  lost: readonly LostServer[];
}
