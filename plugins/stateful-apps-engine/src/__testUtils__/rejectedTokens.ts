import { loadFixture } from '../__fixtures__';
import { AppInputs, ConsulProbe } from '../common';
import { aclError } from '../probe/consul/aclError';
import { nextHistory } from '../status/history/history';
import { nextRaftRecord } from '../status/records/nextRaftRecord';

const REJECTIONS = (
  ['consul-agent-self', 'consul-raft-configuration'] as const
).map(it => aclError(it, 'ACL not found', true));
export const NEW_PEERS = [0, 1, 2].map(it => `10.9.0.${it}:8300`);

export type Volume = 'kept' | 'empty' | 'restored';

export const later = (at: string, minutes: number) =>
  new Date(Date.parse(at) + minutes * 60_000).toISOString();

/** A recorded, healthy cluster, five minutes after all its pods were replaced. No server has a leader. */
export function restarted(...volumes: Volume[]): AppInputs {
  const inputs = loadFixture('consul-persistent-healthy');
  const raft = nextRaftRecord(undefined, inputs)!;
  const before = nextHistory({}, inputs).incarnations;
  const [since, now] = [later(inputs.now, 1), later(inputs.now, 6)];
  const probes = new Map<string, ConsulProbe>();
  for (const [ordinal, volume] of volumes.entries()) {
    const podUid = `new-${ordinal}`;
    const created = { uid: podUid, creationTimestamp: since };
    Object.assign(inputs.pods[ordinal], created, {
      podIP: `10.9.0.${ordinal}`,
    });
    if (volume !== 'kept')
      Object.assign(inputs.claims[ordinal], created, {
        volumeName: `pvc-${podUid}`,
        hasDataSource: volume === 'restored',
      });
    const peers = volume === 'empty' ? [] : raft.servers.map(it => it.address);
    probes.set(podUid, {
      kind: 'consul',
      podUid,
      at: now,
      leader: '',
      peers,
      errors: REJECTIONS,
    });
  }
  const { incarnations, changes } = nextHistory(before, {
    ...inputs,
    probes,
    now: since,
  });
  return {
    ...{ ...inputs, now, probes, raft, incarnations, history: changes },
    nodeLeases: inputs.nodes.map(it => ({ node: it.name, renewedAt: now })),
    previous: { verdict: { reason: 'QuorumLost', since }, identities: [] },
  };
}

export function answering(
  inputs: AppInputs,
  change: Partial<ConsulProbe>,
  ordinals = [0, 1, 2],
): AppInputs {
  for (const it of ordinals)
    Object.assign(inputs.probes.get(`new-${it}`)!, change);
  return inputs;
}

export const led = (inputs: AppInputs) =>
  answering(inputs, { leader: NEW_PEERS[0], peers: NEW_PEERS });
export const oneLeft = () => restarted('kept', 'empty', 'empty');
export const allNew = () => restarted('empty', 'empty', 'empty');
