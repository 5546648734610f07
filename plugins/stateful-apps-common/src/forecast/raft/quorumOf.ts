import { countQuorum, QuorumCount } from '../../assess/consul/quorum';
import { RaftState } from './Raft';

/** The quorum that there would be, counted as that of now is. @internal */
export function quorumOf({ servers, led }: RaftState): QuorumCount {
  const voters = servers.filter(server => server.voter);
  return countQuorum(
    voters.map(({ alive, cutOff }) => alive && !cutOff),
    led,
  );
}
