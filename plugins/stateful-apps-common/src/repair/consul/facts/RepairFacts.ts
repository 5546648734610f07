import { ServerPin } from '../../../model';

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
