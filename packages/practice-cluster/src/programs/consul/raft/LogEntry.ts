import { StateCommand, StateData } from './StateData';

/** One entry of the log: a change of the state, or a new Raft configuration. */
export type LogEntry = { index: number; term: number } & (
  | { kind: 'command'; command: StateCommand }
  | { kind: 'configuration'; servers: readonly RaftServer[] }
);

/** The state that replaces all entries up to `index`. */
export interface RaftSnapshot {
  index: number;
  term: number;
  /** Index of the entry that the configuration comes from. */
  configurationIndex: number;
  configuration: readonly RaftServer[];
  data: StateData;
}

export interface RaftServer {
  id: string;
  /** `ip:8300`. */
  address: string;
  voter: boolean;
}
