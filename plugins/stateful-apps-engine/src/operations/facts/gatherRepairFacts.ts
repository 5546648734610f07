import { AppInputs, RecordedServer } from '../../common';
import { assessConsul } from '../../status/consul/assessConsul';
import { keepsRaftData } from '../../status/consul/keepsData';
import { isAhead } from '../../status/consul/raftMarks';
import { recordsOf } from '../../status/consul/recordedServers';
import {
  hasHiddenLog,
  logEndOf,
  ServerView,
} from '../../status/consul/serverView';
import { findStrandedServers } from '../../status/consul/strandedServers';
import { AssessContext } from '../../status/context';
import { serverContainer } from '../../status/contextQueries';
import { createContext } from '../../status/createContext';
import { restartsAfterExit } from '../../status/identityState';
import { advertisedHost } from '../../status/observed/addresses';
import { planRollout } from '../../status/rollout/rollout';
import { findSource } from '../../status/source/findSource';
import { locateData } from '../../status/volumes/dataLocation';
import { fenceOf } from './fencing/fenceOf';
import { findHiddenSurvivor } from './hiddenSurvivor';
import { knownServers } from './knownServers';
import { KnownServer, RepairFacts, Survivor } from './RepairFacts';
import { isEmptyServer } from './serverState';

/**
 * Treats every volume that still has a PVC as reachable. A deleted Node can
 * register again with its disks, and a server would then start on the old data.
 */
function withDeletedNodes(inputs: AppInputs): AppInputs {
  const claimed = new Set(inputs.claims.map(({ volumeName }) => volumeName));
  const persistentVolumes = inputs.persistentVolumes.map(volume =>
    claimed.has(volume.name) ? { ...volume, pinnedToNodes: undefined } : volume,
  );
  return { ...inputs, persistentVolumes };
}

const RAFT_PORT = '8300';

function withPort(host: string, port: string): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/**
 * The server as a survivor, or `undefined` if it does not report its log or is
 * not a Raft peer.
 *
 * @param record - Identifies a server whose log is hidden.
 */
function survivorOf(
  context: AssessContext,
  { slot, probe }: ServerView,
  record?: RecordedServer,
): Survivor | undefined {
  const { raft, nodeId = record?.nodeId, leader, at, raftServers = [] } = probe;
  const end = logEndOf({ slot, probe });
  const own = record ?? raftServers.find(server => server.nodeId === nodeId);
  const isPeer = raftServers.length > 0 || (probe.peers?.length ?? 0) > 0;
  if (!nodeId || !isPeer || !(record || (end.lastIndex && end.lastTerm))) {
    return undefined;
  }
  const container = serverContainer(context, slot);
  if (!slot.pod || !container?.containerId) return undefined;
  const port = own?.address.split(':').pop() ?? RAFT_PORT;
  const { protocolVersion, state } = raft ?? {};
  const { data, isCertain } = locateData(context, slot);
  return {
    ordinal: slot.ordinal,
    name: slot.name,
    nodeId,
    nodeName: probe.nodeName ?? slot.name,
    address: withPort(advertisedHost({ slot, probe }) ?? '', port),
    ...end,
    ...(record && { isLogHidden: true }),
    ...(protocolVersion !== undefined && { protocolVersion }),
    ...(leader !== undefined && { leader }),
    isLeader: state === 'Leader',
    pin: {
      pod: slot.name,
      podUid: slot.pod.uid,
      container: container.name,
      containerId: container.containerId,
      nodeId,
      dataPath: data?.path ?? '/consul/data',
    },
    image: container.image,
    // A restart in place is safe only if the data is certain to survive it.
    keepsData:
      isCertain &&
      restartsAfterExit(container) &&
      keepsRaftData(context, slot, nodeId, 'container'),
    askedAt: at,
  };
}

/** Whether a known server is the one that responds. If its node ID is hidden, the record decides. */
function runsIn(
  context: AssessContext,
  view: ServerView,
  { nodeId, ending }: KnownServer,
): boolean {
  if (!hasHiddenLog(view))
    return Boolean(nodeId) && nodeId === view.probe.nodeId;
  const [record] = recordsOf(context, view.slot);
  // A server on other data is no survivor, and `BestSurvivor` says why.
  if (nodeId) return nodeId === record?.nodeId;
  return record?.hasSameClaim === true && ending?.ordinal === view.slot.ordinal;
}

/** @returns `undefined` for an app that is not Consul. */
export function gatherRepairFacts(inputs: AppInputs): RepairFacts | undefined {
  const context = createContext(withDeletedNodes(inputs));
  if (context.set.app.kind !== 'consul') return undefined;
  const consul = assessConsul(context);
  const source = findSource(context.set)?.source;
  const hidden = findHiddenSurvivor(context, consul.views);
  const survivors = consul.views
    .flatMap(
      view =>
        survivorOf(
          context,
          view,
          view === hidden.view ? hidden.record : undefined,
        ) ?? [],
    )
    .sort((a, b) => Number(isAhead(b, a)) - Number(isAhead(a, b)));
  const newcomers = consul.views
    .filter(isEmptyServer)
    .map(({ slot }) => slot.name);
  const reporting = new Set([
    ...survivors.map(({ name }) => name),
    ...newcomers,
  ]);
  return {
    context,
    consul,
    rollout: planRollout(context),
    ...(source && { source }),
    survivors,
    newcomers,
    silent: context.slots
      .filter(
        ({ pod, name }) => pod?.phase === 'Running' && !reporting.has(name),
      )
      .map(({ name }) => name),
    ...(hidden.refusal && { hiddenLogRefusal: hidden.refusal }),
    stranded: findStrandedServers({ ...context, inputs }, consul.views),
    lost: knownServers(context, consul)
      .filter(
        server => !consul.views.some(view => runsIn(context, view, server)),
      )
      .map(server => ({
        ...server,
        fence: fenceOf(context, consul.views, server),
      })),
  };
}

/**
 * The nodes whose Leases a quorum repair plan needs: ready nodes that ran a
 * lost server.
 */
export function nodesToHear(inputs: AppInputs): string[] {
  const lost = gatherRepairFacts(inputs)?.lost ?? [];
  return [...new Set(lost.flatMap(({ fence }) => fence.lease ?? []))];
}
