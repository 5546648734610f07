import { Look, ServerLook } from './Look';
import { votersOf } from './votersOf';

/**
 * The leader that a majority of the voters names, itself among them: followers
 * keep naming a lost leader for ten seconds and more.
 *
 * @internal
 */
export function findLeading({ pods, servers }: Look): ServerLook | undefined {
  const byAddress = new Map(
    [...servers].map(([role, server]) => [
      `${pods.get(role)?.status?.podIP}:8300`,
      server,
    ]),
  );
  const isLeading = (address: string, server: ServerLook) => {
    if (server.leader !== address) return false;
    const voters = votersOf(server);
    const led = voters.filter(
      voter => byAddress.get(voter.address)?.leader === address,
    );
    return led.length > 1 && led.length > voters.length / 2;
  };
  return [...byAddress].find(entry => isLeading(...entry))?.[1];
}
