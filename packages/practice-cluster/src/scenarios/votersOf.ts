import { ServerLook } from './Look';

/** A voter's ID and address, as `agent/self` prints Raft's configuration. */
const VOTER = /Suffrage:Voter ID:(\S+) Address:([^\s}]+)/g;

/** The voters of Raft's configuration, as a server has it. @internal */
export function votersOf({
  configuration,
}: ServerLook): Array<{ id: string; address: string }> {
  return [...configuration.matchAll(VOTER)].map(([, id, address]) => ({
    id,
    address,
  }));
}
