import { RaftServer } from './RaftServer';

/** Consul's raft as it would be at one moment. @internal */
export interface RaftState {
  /** Seconds from the beginning of what is forecast. */
  at: number;
  servers: readonly RaftServer[];
  /**
   * Whether voters that are enough have a leader; `undefined` where nobody can
   * tell. Nothing that is forecast gives them one that they lack now: only an
   * empty cluster in their place has one of its own.
   */
  led: boolean | undefined;
  /** Fewer voters than this are never left by autopilot, which removes the lost ones. */
  minQuorum: number;
}
