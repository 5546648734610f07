import { RaftPeer, ServerPin, StatefulSetFacts } from '../../../model';
import { execCommand } from '../../../shell/execIn';
import { quote } from '../../../lib/shell';

/**
 * Written beside its place and moved there, so that raft never reads half of
 * it. Without `peers.info` Consul deletes the file unread and recovers nothing.
 */
const STAGE =
  'test -f raft/peers.info && cat > raft/peers.new && mv raft/peers.new raft/peers.json && cat raft/peers.json';

/** Consul neither leaves nor can ignore it, also where it is the first process of its container. */
const END =
  "sh -c 'kill -QUIT $(pidof consul || grep -lx consul /proc/[0-9]*/comm | cut -d/ -f3)'";

/**
 * The lines by which servers are told that they are all there is, and start
 * again with it: first a line for each, then one for all.
 *
 * @param servers - that run these peers.
 * @internal
 */
export function recoverCommands(
  set: StatefulSetFacts,
  servers: ReadonlyArray<Pick<ServerPin, 'pod' | 'dataPath'>>,
  peers: readonly RaftPeer[],
): string[] {
  const pods = servers.map(({ pod }) => pod);
  const content = quote(JSON.stringify(peers));
  const stage = (dataPath: string) =>
    `sh -c ${quote(`cd ${quote(dataPath)} && ${STAGE}`)}`;
  const restart = pods.map(pod => execCommand(set, pod, END)).join(' & ');
  return [
    ...servers.map(
      ({ pod, dataPath }) =>
        `printf '%s' ${content} | ${execCommand(
          set,
          pod,
          stage(dataPath),
          true,
        )}`,
    ),
    pods.length > 1 ? `${restart} & wait` : restart,
  ];
}
