import { RaftPeer, StatefulSetFacts } from '../../model';
import { execIn, quote } from '../../shell';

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
 * @param pods - that run these peers.
 * @internal
 */
export function recoverCommands(
  set: StatefulSetFacts,
  pods: readonly string[],
  peers: readonly RaftPeer[],
): string[] {
  const folder = quote(set.app.data?.path ?? '/consul/data');
  const content = quote(JSON.stringify(peers));
  const stage = `sh -c ${quote(`cd ${folder} && ${STAGE}`)}`;
  const restart = pods.map(pod => execIn(set, pod, END)).join(' & ');
  return [
    ...pods.map(
      pod => `printf '%s' ${content} | ${execIn(set, pod, stage, true)}`,
    ),
    pods.length > 1 ? `${restart} & wait` : restart,
  ];
}
