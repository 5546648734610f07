import { KubernetesObject } from '../cluster/Kubectl';
import { Run } from '../Run';
import { eventually } from '../settle';
import { CONSUL_EVERY_MS } from '../stages/consulWhole';
import {
  canTransferLeadership,
  readConsulVersion,
} from '../truth/consulVersion';
import { readConsul } from '../truth/readConsul';

const SERVERS = ['consul-0', 'consul-1', 'consul-2'];
const TRANSFER_MS = 60_000;
/** An election picks any follower, so it may take several. */
const ELECTIONS_MS = 360_000;

/**
 * Makes the server of a wanted pod the leader. Before Consul 1.15 it forces
 * elections: the leader removes itself from Raft, and its successor adds it again.
 * No process restarts and no data is lost.
 */
export async function placeLeader(
  run: Run,
  namespace: string,
  isWanted: (pod: KubernetesObject) => boolean,
): Promise<void> {
  const { kubectl } = run;
  const pods = await kubectl.get([
    ...['--namespace', namespace, 'pods', '--selector=app=consul'],
  ]);
  const wanted = new Set(
    pods.filter(isWanted).map(({ status }) => status.podIP),
  );
  const canTransfer = canTransferLeadership(
    await readConsulVersion(run, namespace, SERVERS[0]),
  );
  const raft = (...words: string[]) =>
    kubectl.exec(namespace, SERVERS[0], [
      'consul',
      'operator',
      'raft',
      ...words,
    ]);
  await eventually(
    canTransfer ? TRANSFER_MS : ELECTIONS_MS,
    async () => {
      const { peers } = await readConsul(kubectl, namespace, SERVERS);
      const voters = peers.filter(({ voter }) => voter).length;
      if (!canTransfer && voters < pods.length) {
        throw new Error(`Only ${voters} of ${pods.length} servers are voters.`);
      }
      const leader = peers.find(({ state }) => state === 'leader');
      if (!leader) throw new Error('There is no leader.');
      if (wanted.has(leader.ip)) return;
      const next = peers.find(({ ip }) => wanted.has(ip));
      if (canTransfer) await raft('transfer-leader', `-id=${next?.nodeId}`);
      else await raft('remove-peer', `-id=${leader.nodeId}`);
      throw new Error(`The leader does not move to ${next?.name}.`);
    },
    canTransfer ? undefined : CONSUL_EVERY_MS,
  );
}
