import {
  canMount,
  hasUnknownDriver,
  IdentityIncarnation,
  PersistentVolumeFacts,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { isLive } from '../contextQueries';
import { outageOf } from '../hostsOff';
import { locateData } from '../volumes/dataLocation';
import { ServerView } from './serverView';

/** A server whose data is on the disks of a lost host, and nowhere else. */
export interface StrandedServer {
  slot: IdentitySlot;
  node: string;
  /** Whether someone has confirmed that the host is permanently off. */
  isConfirmed: boolean;
  /** The replica's volumes on that host. Each would keep its next pod Pending. */
  volumes: PersistentVolumeFacts[];
}

type Stay = Pick<IdentityIncarnation, 'podUid' | 'nodeName' | 'claimUids'>;

/** Whether a volume is on the host of this pod, and no other node could attach it. */
function isOnHost(
  { nodes, inputs }: AssessContext,
  volume: PersistentVolumeFacts,
  { nodeName = '', claimUids }: Stay,
): boolean {
  const { source, pinnedToNodes: pins = [], claim } = volume;
  const isDisk =
    ['local', 'hostPath'].includes(source) || hasUnknownDriver(volume);
  if (!isDisk || pins.length !== 1) return false;
  const able = inputs.nodes.filter(node => canMount(volume, node));
  if (nodes.has(nodeName))
    return able.length === 1 && able[0].name === nodeName;
  // The host name of a deleted Node is unknown, and can differ from its name.
  return (
    able.length === 0 &&
    (pins[0] === nodeName ||
      Object.values(claimUids).includes(claim?.uid ?? ''))
  );
}

/** The replica's current and former pods, newest first. */
function staysOf(
  { inputs }: AssessContext,
  { pod, ordinal }: IdentitySlot,
): Stay[] {
  const last = inputs.incarnations?.[ordinal];
  return [
    ...(pod
      ? [{ podUid: pod.uid, nodeName: pod.nodeName, claimUids: {} }]
      : []),
    ...(last ? [last] : []),
    ...inputs.history
      .flatMap(it => (it.ordinal === ordinal ? it.from : []))
      .reverse(),
  ];
}

function strandedIn(
  context: AssessContext,
  slot: IdentitySlot,
): StrandedServer[] {
  const { set, inputs, nodes } = context;
  const { data, volume: mounted } = locateData(context, slot);
  // Only the PVC of a template is recreated, and belongs to this replica alone.
  const own = inputs.persistentVolumes.filter(
    ({ claim }) =>
      claim?.namespace === set.namespace &&
      set.claimTemplates.some(it => claim?.name === `${it.name}-${slot.name}`),
  );
  const found = staysOf(context, slot).flatMap(stay => {
    const { nodeName: node, podUid } = stay;
    if (!data || !node || nodes.get(node)?.ready === 'True') return [];
    const volumes = own.filter(it => isOnHost(context, it, stay));
    if (!volumes.some(it => it.claim?.name === mounted?.claimName)) return [];
    const { confirmation } = outageOf(context, node, podUid);
    return { slot, node, volumes, isConfirmed: confirmation !== undefined };
  });
  return found.slice(0, 1);
}

/**
 * The servers that can return only with their lost hosts. A server that still
 * responds from such a host is none, whatever was confirmed.
 */
export function findStrandedServers(
  context: AssessContext,
  views: readonly ServerView[],
): StrandedServer[] {
  const needed = [
    'nodes',
    'persistentvolumes',
    'persistentvolumeclaims',
  ] as const;
  if (!needed.every(it => isLive(context, it))) return [];
  return context.slots
    .flatMap(slot => (slot.role === 'replica' ? strandedIn(context, slot) : []))
    .filter(
      ({ slot, node }) =>
        slot.pod?.nodeName !== node || views.every(it => it.slot !== slot),
    );
}
