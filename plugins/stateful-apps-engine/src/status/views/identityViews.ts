import {
  DnsView,
  IdentityChange,
  matchesLabels,
  PlaceView,
  PodFacts,
  PodView,
  ReplacementView,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { hasData, unknownReason } from '../contextQueries';
import { isReady, podReason } from '../identityState';

const MESSAGE_LENGTH = 160;

function revisionOf(
  context: AssessContext,
  pod: PodFacts,
): PodView['revision'] {
  const { currentRevision, updateRevision } = context.set.status;
  if (pod.revision === undefined) return 'other';
  if (pod.revision === updateRevision) {
    return currentRevision === updateRevision ? 'only' : 'update';
  }
  return pod.revision === currentRevision ? 'current' : 'other';
}

function restartsOf(pod: PodFacts): number {
  const isInitialized = pod.conditions.some(
    ({ type, status }) => type === 'Initialized' && status === 'True',
  );
  return pod.containers
    .filter(({ init, sidecar }) => !init || sidecar || !isInitialized)
    .reduce((sum, { restartCount }) => sum + restartCount, 0);
}

export function podView(context: AssessContext, pod: PodFacts): PodView {
  const { reason, message } = podReason(pod);
  const view: PodView = {
    uid: pod.uid,
    phase: pod.phase,
    ready: isReady(pod),
    restarts: restartsOf(pod),
    revision: revisionOf(context, pod),
    containers: pod.containers.filter(it => !it.init).map(it => it.name),
  };
  if (reason) view.reason = reason;
  if (message) {
    view.message =
      message.length > MESSAGE_LENGTH
        ? `${message.slice(0, MESSAGE_LENGTH - 1)}…`
        : message;
  }
  if (pod.creationTimestamp) view.createdAt = pod.creationTimestamp;
  if (pod.deletionTimestamp) view.deletionAt = pod.deletionTimestamp;
  if (pod.podIP) view.ip = pod.podIP;
  const main =
    pod.containers.find(
      it => it.name === context.set.app.endpoint?.container,
    ) ?? pod.containers.find(it => !it.init);
  if (main?.image) view.image = main.image;
  return view;
}

/**
 * Why no pod of the StatefulSet can have a DNS name; `undefined` if it can. The
 * Service need not be headless. The DNS specification promises pod names only
 * for headless Services, but CoreDNS resolves every endpoint with a hostname
 * (measured), and StatefulSet pods have one.
 */
function whyNoNames(context: AssessContext): string | undefined {
  const { set, inputs } = context;
  const { service } = inputs;
  if (!service) return `There is no Service ${set.serviceName}.`;
  if (Object.keys(service.selector).length === 0) {
    return `Service ${service.name} has no selector.`;
  }
  if (!matchesLabels({ matchLabels: service.selector }, set.templateLabels)) {
    return `Service ${service.name} does not select the pods.`;
  }
  return undefined;
}

const NO_RECORD = {
  'no-pod': 'It has no pod.',
  'not-ready': 'Its pod is not ready.',
  'no-endpoint': 'The Service has no endpoint for the pod.',
};

/**
 * Why no endpoint publishes the name. Only ready endpoints do, unless
 * `publishNotReadyAddresses` is set.
 */
function whyNoRecord(
  context: AssessContext,
  slot: IdentitySlot,
): keyof typeof NO_RECORD | undefined {
  if (!slot.pod) return 'no-pod';
  const publishAll = context.inputs.service?.publishNotReadyAddresses === true;
  if (!context.inputs.service?.headless)
    return whyNoEndpoint(context, slot.pod);
  for (const slice of context.inputs.endpointSlices) {
    for (const endpoint of slice.endpoints) {
      if (endpoint.hostname !== slot.name) continue;
      return endpoint.ready || publishAll ? undefined : 'not-ready';
    }
  }
  return 'no-endpoint';
}

/**
 * Only the EndpointSlices of headless Services are watched. For other Services,
 * this applies the EndpointSlice controller's rules to the pod.
 */
function whyNoEndpoint(
  { inputs: { service } }: AssessContext,
  pod: PodFacts,
): keyof typeof NO_RECORD | undefined {
  const { podIP, labels, deletionTimestamp } = pod;
  if (!podIP || !matchesLabels({ matchLabels: service?.selector }, labels)) {
    return 'no-endpoint';
  }
  return (isReady(pod) && !deletionTimestamp) ||
    service?.publishNotReadyAddresses
    ? undefined
    : 'not-ready';
}

/** Whether a replica's DNS name is missing only because its pod is not ready. */
export function resolvesOnceReady(
  context: AssessContext,
  slot: IdentitySlot,
): boolean {
  return (
    Boolean(context.set.serviceName) &&
    !whyNoNames(context) &&
    whyNoRecord(context, slot) === 'not-ready'
  );
}

/** Whether a replica's DNS name resolves, and why not. */
export function dnsView(context: AssessContext, slot: IdentitySlot): DnsView {
  const { set } = context;
  if (!set.serviceName) {
    return {
      resolvable: 'no',
      why: 'The StatefulSet names no governing Service.',
    };
  }
  if (!hasData(context, 'services')) {
    const why = `Unknown: ${unknownReason(context, 'services')}.`;
    return { resolvable: 'unknown', why };
  }
  const noNames = whyNoNames(context);
  if (noNames) return { resolvable: 'no', why: noNames };
  if (!hasData(context, 'endpointslices')) {
    const why = `Unknown: ${unknownReason(context, 'endpointslices')}.`;
    return { resolvable: 'unknown', why };
  }
  const noRecord = whyNoRecord(context, slot);
  return noRecord
    ? { resolvable: 'no', why: NO_RECORD[noRecord] }
    : { resolvable: 'yes' };
}

export function placeView(
  context: AssessContext,
  pod: PodFacts | undefined,
): PlaceView | undefined {
  if (!pod?.nodeName) return undefined;
  const view: PlaceView = { node: pod.nodeName };
  const node = context.nodes.get(pod.nodeName);
  if (!node || !hasData(context, 'nodes')) return view;
  if (node.zone) view.zone = node.zone;
  view.nodeReady = node.ready;
  return view;
}

function compareClaims(change: IdentityChange): ReplacementView['claim'] {
  const { claimUids: from } = change.from;
  const { claimUids: to } = change.to;
  const names = new Set([...Object.keys(from), ...Object.keys(to)]);
  if (names.size === 0) {
    return change.from.hasClaims || change.to.hasClaims ? 'unknown' : 'none';
  }
  let result: ReplacementView['claim'] = 'same';
  for (const name of names) {
    if (from[name] === undefined || to[name] === undefined) return 'unknown';
    if (from[name] !== to[name]) result = 'new';
  }
  return result;
}

function compareNodeIds(change: IdentityChange): ReplacementView['nodeId'] {
  const from = change.from.nodeId;
  const to = change.to.nodeId;
  if (from === undefined || to === undefined) return 'unknown';
  return from === to ? 'same' : 'new';
}

/** The view of a pod replacement. */
export function replacementView(change: IdentityChange): ReplacementView {
  return {
    at: change.at,
    fromUid: change.from.podUid,
    toUid: change.to.podUid,
    claim: compareClaims(change),
    nodeId: compareNodeIds(change),
  };
}

/** A replica's most recent replacement. */
export function latestReplacement(
  history: readonly IdentityChange[],
  ordinal: number,
): ReplacementView | undefined {
  let latest: IdentityChange | undefined;
  for (const change of history) {
    if (change.ordinal !== ordinal) continue;
    if (!latest || change.at >= latest.at) latest = change;
  }
  return latest && replacementView(latest);
}
