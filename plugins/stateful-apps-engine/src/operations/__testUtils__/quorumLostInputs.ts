import { loadFixture } from '../../__fixtures__';
import { AppInputs, ConsulProbe } from '../../common';

/** When the quorum loss was first observed. @public */
export const LOST_AT = '2026-11-22T14:35:30Z';
const NOW = '2026-11-22T14:38:00Z';

/** The node IDs of the lost servers, by ordinal. @public */
export const LOST_IDS = {
  1: 'bbcea8df-9dce-c956-bae1-b0ac42ad1d0d',
  2: 'c1a96ede-a93b-a256-5d12-e029eeb0a5fc',
} as const;

/**
 * The recorded course cluster two minutes after it lost two of three servers,
 * as seen by a backend that observed the loss.
 *
 * @public
 */
export function quorumLostInputs(): AppInputs {
  const inputs = loadFixture('consul-quorum-lost-survivor-has-data');
  return {
    ...inputs,
    now: NOW,
    probes: new Map(
      [...inputs.probes].map(([uid, probe]) => [uid, { ...probe, at: NOW }]),
    ),
    previous: {
      verdict: { reason: 'QuorumLost', since: LOST_AT },
      identities: [],
    },
    nodeLeases: inputs.nodes.map(({ name }) => ({
      node: name,
      renewedAt: NOW,
    })),
    history: ([1, 2] as const).map(ordinal => {
      const pod = inputs.pods.find(it => it.ordinal === ordinal)!;
      return {
        ordinal,
        at: LOST_AT,
        from: {
          podUid: `former-${ordinal}`,
          nodeName: pod.nodeName,
          claimUids: {},
          nodeId: LOST_IDS[ordinal],
        },
        to: { podUid: pod.uid, nodeName: pod.nodeName, claimUids: {} },
      };
    }),
  };
}

/** Moves the data directory to an emptyDir. @public */
export function onEmptyDir(inputs: AppInputs): AppInputs {
  const volume = { name: 'data', source: 'emptyDir' };
  const mount = {
    container: 'consul',
    volume: 'data',
    mountPath: '/consul/data',
  };
  return {
    ...inputs,
    pods: inputs.pods.map(pod => ({
      ...pod,
      volumes: [...pod.volumes, volume],
      mounts: [...pod.mounts, mount],
    })),
  };
}

/**
 * Moves the data directory to PVCs with newly provisioned volumes. The lost
 * servers had other PVCs.
 *
 * @public
 */
export function onClaims(inputs: AppInputs): AppInputs {
  const claims = inputs.pods.map(({ ordinal, creationTimestamp }) => ({
    uid: `claim-${ordinal}`,
    name: `data-consul-${ordinal}`,
    resourceVersion: '1',
    creationTimestamp,
    labels: {},
    phase: 'Bound' as const,
    volumeName: `pvc-claim-${ordinal}`,
    accessModes: [],
  }));
  const volume = { name: 'data', source: 'persistentVolumeClaim' };
  const mount = {
    container: 'consul',
    volume: 'data',
    mountPath: '/consul/data',
  };
  return {
    ...inputs,
    statefulSet: {
      ...inputs.statefulSet,
      claimTemplates: [{ name: 'data', accessModes: [] }],
    },
    pods: inputs.pods.map((pod, index) => ({
      ...pod,
      volumes: [...pod.volumes, { ...volume, claimName: claims[index].name }],
      mounts: [...pod.mounts, mount],
    })),
    claims,
    persistentVolumes: claims.map(({ volumeName, creationTimestamp }) => ({
      uid: volumeName,
      name: volumeName,
      resourceVersion: '1',
      creationTimestamp,
      reclaimPolicy: 'Delete',
      source: 'csi',
    })),
    history: inputs.history.map(({ from, ...change }) => ({
      ...change,
      from: { ...from, claimUids: { data: `former-${change.ordinal}` } },
    })),
  };
}

/** Changes the probe of one server. @public */
export function withProbe(
  inputs: AppInputs,
  ordinal: number,
  change: (probe: ConsulProbe) => ConsulProbe,
): AppInputs {
  const { uid } = inputs.pods.find(pod => pod.ordinal === ordinal)!;
  const probe = inputs.probes.get(uid) as ConsulProbe;
  return {
    ...inputs,
    probes: new Map(inputs.probes).set(uid, change(probe)),
  };
}

/** Makes ACLs hide everything about a server except its peers. @public */
export function hideServer(inputs: AppInputs, ordinal: number): AppInputs {
  const message = 'ACL not found';
  return withProbe(inputs, ordinal, ({ kind, podUid, at }) => ({
    ...{ kind, podUid, at, leader: '', peers: [] },
    errors: [{ kind: 'acl', endpoint: '/v1/agent/self', message }],
  }));
}

/**
 * Removes a server's probe, and its entry in the other servers' member lists.
 *
 * @public
 */
export function withoutServer(inputs: AppInputs, ordinal: number): AppInputs {
  const { uid, name } = inputs.pods.find(pod => pod.ordinal === ordinal)!;
  const probes = new Map(inputs.probes as Map<string, ConsulProbe>);
  probes.delete(uid);
  for (const [other, { members = [], ...probe }] of probes) {
    const others = members.filter(member => member.name !== name);
    probes.set(other, { ...probe, members: others });
  }
  return { ...inputs, probes };
}
