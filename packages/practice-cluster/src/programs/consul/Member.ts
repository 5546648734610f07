export type MemberStatus = 'alive' | 'leaving' | 'left' | 'failed';

/** One agent, as seen by another. */
export interface Member {
  name: string;
  address: string;
  tags: Readonly<Record<string, string>>;
  status: MemberStatus;
  /** Grows with every start of the agent. */
  incarnation: number;
  /**
   * When memberlist last saw it join or leave; milliseconds since the epoch.
   */
  changedAt: number;
  /** Whether it left gracefully, which frees its name at once. */
  saidGoodbye: boolean;
}

/** What agents tell each other. */
export type GossipMessage =
  | { kind: 'alive'; member: Member }
  | { kind: 'leaving'; name: string; incarnation: number }
  | { kind: 'left'; name: string; incarnation: number }
  | { kind: 'dead'; name: string; incarnation: number }
  | { kind: 'removed'; name: string };

/** An agent's gossip endpoint, on port 8301. */
export interface GossipPeer {
  readonly name: string;
  /** Key of the encryption, in base64; undefined without encryption. */
  readonly key: string | undefined;
  receive(message: GossipMessage): void;
  /** Merges the caller's member list and returns its own. */
  exchange(members: readonly Member[]): readonly Member[];
  /** Called when an agent with another gossip key, or none, tries to join. */
  noteStranger(key: string | undefined, from: string): void;
}
