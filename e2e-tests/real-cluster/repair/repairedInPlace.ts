import { Run } from '../Run';
import { eventually } from '../settle';
import { consulWhole } from '../stages/consulWhole';
import {
  readConsulVersion,
  requireTransferLeader,
} from '../truth/consulVersion';
import { REPAIRED } from './repairedApps';
import { RepairBench } from './RepairBench';
import { repairRefused } from './repairRefused';

const SERVERS = ['consul-0', 'consul-1', 'consul-2'];

/**
 * Runs each command of an in-place repair in real servers, with the role of
 * `docs/rbac/repair.yaml`.
 */
export async function repairedInPlace(run: Run): Promise<void> {
  const bench = await RepairBench.open(run, REPAIRED);
  try {
    await bench.consul('consul-0', 'kv', 'put', 'kept', 'before the loss');
    await bench.check(
      'a marker is read with each server, and gone',
      async () => {
        const value = 'marker-1';
        await bench.command('consul-1', { command: 'write-marker', value });
        for (const pod of SERVERS) {
          await bench.command(pod, { command: 'read-marker', value });
          const other = { command: 'read-marker', value: 'marker-2' } as const;
          const { exitCode } = await bench.try(pod, other);
          if (exitCode === 0)
            throw new Error(`${pod} takes any value for ours.`);
        }
        await bench.command('consul-2', { command: 'delete-marker' });
        return sameRecords(bench);
      },
    );
    await bench.check('the leader hands over', async () => {
      requireTransferLeader(
        await readConsulVersion(run, bench.namespace, SERVERS[0]),
      );
      const leader = await leaderOf(bench);
      const next = SERVERS.find(pod => pod !== leader)!;
      const from = await bench.target(leader);
      const nodeId = await bench.nodeIdOf(next);
      await bench.command(from, { command: 'transfer-leader', nodeId });
      if ((await leaderOf(bench)) !== next) throw new Error(`Not to ${next}.`);
    });
    await repairRefused(bench);
    await recovered(bench);
    await bench.check('a server is taken out of raft', async () => {
      const leader = await leaderOf(bench);
      const other = SERVERS.find(pod => pod !== leader)!;
      const nodeId = await bench.nodeIdOf(other);
      // Once a minute the leader adds running servers back, at times before the check.
      await eventually(60_000, async () => {
        await bench.command(leader, { command: 'remove-peer', nodeId });
        const peers = await bench.consul(leader, ...LIST_PEERS);
        if (peers.includes(nodeId)) throw new Error(`${other} is in Raft.`);
      });
      await bench.command(leader, { command: 'force-leave', member: other });
    });
  } finally {
    await bench.close();
  }
}

const LIST_PEERS = ['operator', 'raft', 'list-peers'];

/**
 * After two servers are lost, the survivor recovers with `peers.json` and the
 * others join it.
 */
async function recovered(bench: RepairBench): Promise<void> {
  await bench.loseTwo();
  await bench.check(
    'the survivor goes on alone by its peers.json',
    async () => {
      const target = await bench.target('consul-0');
      const [{ status }] = await bench.run.kubectl.get([
        ...['--namespace', bench.namespace, 'pod/consul-0'],
      ]);
      const id = await bench.nodeIdOf('consul-0');
      const peers = [{ id, address: `${status.podIP}:8300`, non_voter: false }];
      const stage = { command: 'stage-peers', peers } as const;
      await bench.command(target, { ...stage, fence: 7 });
      await bench.command(target, { command: 'unstage-peers', fence: 7 });
      await bench.command(target, { ...stage, fence: 8 });
      for (const command of [
        { ...stage, fence: 7 },
        { command: 'restart-server', fence: 7 },
      ] as const) {
        const { exitCode, stderr } = await bench.try(target, command);
        if (exitCode === 0 || !stderr.includes('newer repair')) {
          throw new Error(
            `An older executor may ${command.command}: ${stderr}`,
          );
        }
      }
      // The command may be killed with the container that it stops.
      const restart = { command: 'restart-server', fence: 8 } as const;
      const end = await bench.try(target, restart).then(
        ({ exitCode }) => `exit code ${exitCode}`,
        error => String(error),
      );
      await consulWhole(bench.run, bench.app);
      const value = await bench.consul('consul-0', 'kv', 'get', 'kept');
      if (value !== 'before the loss') throw new Error(`It has ${value}.`);
      return `restarted with ${end}; ${await sameRecords(bench)}`;
    },
  );
}

async function leaderOf(bench: RepairBench): Promise<string> {
  const peers = await bench.consul('consul-0', ...LIST_PEERS);
  const line = peers.split('\n').find(each => /\sleader\s/.test(each));
  if (!line) throw new Error(`There is no leader: ${peers}`);
  return line.split(/\s+/)[0];
}

/**
 * Retries, because servers that have just joined still register in the catalog.
 */
function sameRecords(bench: RepairBench): Promise<string> {
  return eventually(60_000, async () => {
    const digests = await Promise.all(
      SERVERS.map(pod => bench.command(pod, { command: 'digest-records' })),
    );
    if (new Set(digests).size !== 1) throw new Error(digests.join('\n'));
    return `each has ${digests[0].replace(/\b(\w{8})\w{56}\b/g, '$1…')}`;
  });
}
