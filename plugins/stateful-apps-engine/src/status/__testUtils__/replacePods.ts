import { loadFixture } from '../../__fixtures__';
import { AppInputs, ConsulProbe } from '../../common';

/**
 * Three servers without volumes; the first is the leader. Some pods were
 * force-deleted, and gossip still lists their servers as alive. That always
 * lasts a few seconds, and longer if no kubelet stops them.
 *
 * @param ordinals - of the replaced pods.
 * @param seconds - since the replacement.
 */
export function replacePods(
  ordinals: readonly number[],
  seconds: number,
): AppInputs {
  const inputs = loadFixture('consul-no-volume');
  const at = new Date(Date.parse(inputs.now) - seconds * 1000).toISOString();
  const probes = new Map(inputs.probes);
  for (const ordinal of ordinals) {
    const pod = inputs.pods.find(it => it.ordinal === ordinal)!;
    const { uid, name, nodeName } = pod;
    const former = probes.get(uid) as ConsulProbe;
    const nodeId = `next-${ordinal}`;
    const address = `10.244.9.${ordinal}`;
    Object.assign(pod, {
      uid: `next-${uid}`,
      podIP: address,
      nodeName: inputs.pods[0].nodeName,
      creationTimestamp: at,
    });
    pod.containers[0].startedAt = at;
    inputs.history.push({
      ordinal,
      at,
      from: { podUid: uid, nodeName, claimUids: {}, nodeId: former.nodeId },
      to: { podUid: pod.uid, claimUids: {}, nodeId },
    });
    probes.delete(uid);
    // The other servers still reserve its name for the previous server.
    probes.set(pod.uid, {
      kind: 'consul',
      podUid: pod.uid,
      at: former.at,
      leader: '',
      peers: [],
      nodeId,
      nodeName: name,
      raft: { state: 'Follower', lastLogIndex: 0 },
      members: [
        { name, address, port: 8301, status: 'alive', role: 'server', nodeId },
      ],
      errors: [],
    });
  }
  return { ...inputs, probes };
}
