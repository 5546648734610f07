import { loadFixture } from '../../../../__fixtures__';
import {
  ANNOTATION_MACHINES_OFF,
  AppInputs,
  ClaimFacts,
  ConsulMemberFacts,
  ConsulProbe,
  NodeFacts,
  PersistentVolumeFacts,
  PodFacts,
} from '../../../../common';
import { aclError } from '../../../../probe/consul/aclError';
import { serverIn } from './events';
import { lastTermOf, lengthOf } from './logs';
import { isReached } from './raft';
import { Pod, Replacement, Server, World } from './World';

/** The fixed time of every observation. */
export const NOW = '2026-11-22T15:00:00.000Z';
export const JUST_NOW = '2026-11-22T14:59:57.000Z';
export const LONG_AGO = '2026-11-22T14:50:00.000Z';

/** Revision of a pod template that was changed. */
const NEXT = 'consul-next';

const template = loadFixture('consul-quorum-lost-survivor-has-data');
const [podTemplate] = template.pods;
const [nodeTemplate] = template.nodes;
const freshness = template.freshness.map(item => ({
  ...item,
  since: LONG_AGO,
}));

const MOUNT = {
  container: 'consul',
  volume: 'data',
  mountPath: '/consul/data',
};

const REJECTION = aclError('consul-agent-self', 'ACL not found', true);

const addressOf = ({ ordinal, id }: Server) =>
  `10.0.${ordinal}.${id.charCodeAt(0)}`;

export const containerIdOf = ({ uid, container }: Pod) =>
  `containerd://${uid}-${container}`;

/**
 * When a pod was replaced. During an unnoticed partition, that can be long ago
 * without its kubelet having seen it.
 */
function instantOf(
  { machines, isUnnoticed }: World,
  { from, isLongAgo }: Replacement,
): string {
  const isOld = isLongAgo || (isUnnoticed && machines[from.machine] !== 'up');
  return isOld ? LONG_AGO : JUST_NOW;
}

function podFacts(world: World, ordinal: number): PodFacts {
  const pod = world.pods[ordinal];
  const server = serverIn(world, pod);
  const before = world.replacements.find(({ to }) => to === pod.uid);
  const volume =
    world.storage === 'claim'
      ? {
          name: 'data',
          source: 'persistentVolumeClaim',
          claimName: `data-consul-${ordinal}`,
        }
      : { name: 'data', source: world.storage };
  const hasVolume = world.storage !== 'container';
  return {
    ...podTemplate,
    uid: pod.uid,
    creationTimestamp: before ? instantOf(world, before) : LONG_AGO,
    name: `consul-${ordinal}`,
    ordinal,
    revision: pod.uid.startsWith('pod-next') ? NEXT : podTemplate.revision,
    nodeName: `node-${pod.machine}`,
    phase: pod.isPending ? 'Pending' : 'Running',
    ...(server && { podIP: addressOf(server) }),
    ...(pod.isEnding && { deletionTimestamp: LONG_AGO }),
    containers: [
      {
        ...podTemplate.containers[0],
        containerId: containerIdOf(pod),
        startedAt: LONG_AGO,
      },
    ],
    volumes: hasVolume ? [volume] : [],
    mounts: hasVolume ? [MOUNT] : [],
  };
}

function claimFacts(
  { claim, isClaimEnding }: Pod,
  ordinal: number,
): ClaimFacts {
  return {
    uid: `claim-${ordinal}-${claim}`,
    name: `data-consul-${ordinal}`,
    resourceVersion: '1',
    labels: {},
    phase: 'Bound',
    accessModes: [],
    ...(isClaimEnding && { deletionTimestamp: JUST_NOW }),
  };
}

/** The PVCs, their node-local volumes, and the record of the pods that use them. */
function localStorage(world: World): Partial<AppInputs> {
  const claims = world.pods
    .map(claimFacts)
    .map(it => ({ ...it, volumeName: `pvc-${it.uid}` }));
  const { namespace = '' } = template.statefulSet;
  return {
    claims,
    persistentVolumes: claims.map(
      ({ name, uid, volumeName }, ordinal): PersistentVolumeFacts => ({
        uid: volumeName,
        name: volumeName,
        resourceVersion: '1',
        labels: {},
        source: 'local',
        reclaimPolicy: 'Delete',
        claim: { namespace, name, uid },
        pinnedToNodes: [`node-${world.pods[ordinal].machine}`],
      }),
    ),
    incarnations: Object.fromEntries(
      world.pods.map((pod, ordinal) => [
        ordinal,
        {
          podUid: pod.uid,
          nodeName: `node-${pod.machine}`,
          claimUids: claimUidsOf(world, ordinal, pod.claim),
          nodeId: serverIn(world, pod)?.id,
        },
      ]),
    ),
  };
}

/** All gossip members. */
function membersOf(
  { servers }: World,
  reached: readonly Server[],
): ConsulMemberFacts[] {
  const named = new Map(
    [...servers, ...reached].map(it => [it.ordinal, it] as const),
  );
  const failed = [...named.values()].filter(it => !reached.includes(it));
  return [...reached, ...failed].map(it => ({
    name: `consul-${it.ordinal}`,
    address: addressOf(it),
    port: 8301,
    status: failed.includes(it) ? 'failed' : 'alive',
    role: 'server',
    nodeId: it.id,
  }));
}

/** A server's probe, or `undefined` if the backend cannot reach it. */
function probeOf(
  { servers }: World,
  server: Server,
  reached: readonly Server[],
  members: ConsulMemberFacts[],
): ConsulProbe | undefined {
  if (!reached.includes(server) || server.isSlow) return undefined;
  const voters = [...server.voters].map(id =>
    servers.find(it => it.id === id)!,
  );
  const leader = reached.find(it => it.leads && it.voters.includes(server.id));
  const status = {
    kind: 'consul' as const,
    podUid: server.podUid,
    at: NOW,
    leader: leader ? `${addressOf(leader)}:8300` : '',
    peers: voters.map(it => `${addressOf(it)}:8300`),
  };
  if (server.lacksTokens) return { ...status, errors: [REJECTION] };
  return {
    ...status,
    nodeId: server.id,
    nodeName: `consul-${server.ordinal}`,
    datacenter: 'dc1',
    raft: {
      state: server.leads ? 'Leader' : 'Follower',
      term: server.term,
      lastLogIndex: lengthOf(server.log),
      lastLogTerm: lastTermOf(server.log),
    },
    raftServers: voters.map(it => ({
      nodeId: it.id,
      node: members.find(({ nodeId }) => nodeId === it.id)?.name ?? '(unknown)',
      address: `${addressOf(it)}:8300`,
      voter: true,
      leader: it === leader,
    })),
    members,
    ...(server.leads && {
      autopilot: {
        healthy: true,
        failureTolerance: 1,
        servers: voters.map(it => ({
          ...{
            nodeId: it.id,
            healthy: true,
            voter: true,
            leader: it === server,
          },
          stableSince: LONG_AGO,
        })),
      },
    }),
    errors: [],
  };
}

function claimUidsOf({ storage }: World, ordinal: number, claim: number) {
  const uids: Record<string, string> = {};
  if (storage === 'claim') uids.data = `claim-${ordinal}-${claim}`;
  return uids;
}

/** The inputs that the backend would gather, limited to what it can observe. */
export function observe(world: World): AppInputs {
  const { pods, machines, replacements, saidOff, lossSeen } = world;
  const set = template.statefulSet;
  const wanted = pods.filter(({ isScaledAway }) => !isScaledAway);
  const reached = world.servers.filter(server => isReached(world, server));
  const members = membersOf(world, reached);
  const probes = new Map(
    wanted.flatMap(pod => {
      const server = serverIn(world, pod);
      const probe = server && probeOf(world, server, reached, members);
      return probe ? [[pod.uid, probe] as const] : [];
    }),
  );
  const status = world.rollsOut
    ? { ...set.status, updateRevision: NEXT }
    : set.status;
  const nodes: NodeFacts[] = machines.map((machine, index) => ({
    ...nodeTemplate,
    uid: `node-${index}`,
    name: `node-${index}`,
    hostname: `node-${index}`,
    ready: machine === 'up' || world.isUnnoticed ? 'True' : 'Unknown',
    readySince: LONG_AGO,
  }));
  const nodeLeases = machines.map((machine, index) => ({
    node: `node-${index}`,
    renewedAt: machine === 'up' ? NOW : LONG_AGO,
  }));
  return {
    ...template,
    now: NOW,
    freshness,
    statefulSet: {
      ...set,
      replicas: wanted.length,
      annotations: saidOff.length
        ? {
            [ANNOTATION_MACHINES_OFF]: saidOff
              .map(subject => `${subject} by somebody`)
              .join(),
          }
        : {},
      ...(world.storage === 'claim' && {
        claimTemplates: [{ name: 'data', accessModes: [] }],
        templateMounts: [MOUNT],
      }),
      app: { ...set.app, bootstrapExpect: pods.length },
      status,
    },
    pods: wanted.map((_, ordinal) => podFacts(world, ordinal)),
    claims: world.storage === 'claim' ? pods.map(claimFacts) : [],
    ...(world.isLocal && localStorage(world)),
    nodes,
    nodeLeases,
    events: [],
    probes,
    history: replacements.map(change => ({
      ordinal: change.ordinal,
      at: instantOf(world, change),
      from: {
        podUid: change.from.uid,
        nodeName: `node-${change.from.machine}`,
        claimUids: claimUidsOf(world, change.ordinal, change.from.claim),
        ...(change.from.server && { nodeId: change.from.server }),
      },
      to: { podUid: change.to, claimUids: {} },
    })),
    ...(world.record && { raft: world.record }),
    ...(lossSeen !== 'no' && {
      previous: {
        verdict: {
          reason: 'QuorumLost',
          since: lossSeen === 'long' ? LONG_AGO : JUST_NOW,
        },
        identities: [],
      },
    }),
  };
}
