import {
  asCount,
  asInteger,
  asList,
  asName,
  asRecord,
  asText,
  asTextMap,
  asTimestamp,
} from '../../lib/json';
import { DisruptionBudgetFacts, EventFacts, NodeFacts } from '../../model';
import { parseQuantity } from '../parseQuantity';
import { projectMeta, projectSelector } from './metadata';

const READY_STATES = ['True', 'False', 'Unknown'] as const;

function projectTaints(value: unknown): NodeFacts['taints'] {
  const taints: NodeFacts['taints'] = [];
  for (const item of asList(value, 32)) {
    const taint = asRecord(item);
    const key = asName(taint?.key, 317);
    const effect = asName(taint?.effect, 63);
    if (!key || !effect) continue;
    const text = asName(taint?.value, 63);
    taints.push({ key, ...(text && { value: text }), effect });
  }
  return taints;
}

/** Projects a Node. */
export function projectNode(raw: unknown): NodeFacts | undefined {
  const meta = projectMeta(raw, false);
  if (!meta) return undefined;
  const spec = asRecord(meta.object.spec);
  const labels = asRecord(meta.metadata.labels);
  const ready = asList(asRecord(meta.object.status)?.conditions, 64)
    .map(asRecord)
    .find(condition => condition?.type === 'Ready');
  const facts: NodeFacts = {
    ...meta.facts,
    // Feature discovery alone adds more than a hundred labels to a node.
    labels: asTextMap(labels, { entries: 512, valueLength: 63 }),
    ready: READY_STATES.find(state => state === ready?.status) ?? 'Unknown',
    unschedulable: spec?.unschedulable === true,
    taints: projectTaints(spec?.taints),
  };
  const providerId = asName(spec?.providerID, 512);
  if (providerId) facts.providerId = providerId;
  const hostname = asName(labels?.['kubernetes.io/hostname'], 63);
  if (hostname) facts.hostname = hostname;
  const zone =
    asName(labels?.['topology.kubernetes.io/zone'], 63) ??
    asName(labels?.['failure-domain.beta.kubernetes.io/zone'], 63);
  if (zone) facts.zone = zone;
  const region = asName(labels?.['topology.kubernetes.io/region'], 63);
  if (region) facts.region = region;
  const runtime = asRecord(
    asRecord(meta.object.status)?.nodeInfo,
  )?.containerRuntimeVersion;
  if (asName(runtime, 256)?.startsWith('cri-o:'))
    facts.ignoresImageVolumes = true;
  const { allocatable, nodeInfo } = asRecord(meta.object.status) ?? {};
  const { cpu, memory } = asRecord(allocatable) ?? {};
  if (cpu)
    facts.allocatable = {
      cpu: parseQuantity(cpu),
      memory: parseQuantity(memory),
    };
  const minor = /^v1\.(\d+)/.exec(
    asName(asRecord(nodeInfo)?.kubeletVersion, 63) ?? '',
  );
  if (minor) facts.kubeletMinor = Number(minor[1]);
  const since = asTimestamp(ready?.lastTransitionTime);
  if (since) facts.readySince = since;
  return facts;
}

const MESSAGE_LENGTH = 1024;

const BY_DRIVER = ['ProvisioningFailed', 'FailedAttachVolume', 'FailedMount'];

/** Storage drivers put the cause last, so their long messages lose the middle. */
function withEnd({ reason, message }: Record<string, unknown>): unknown {
  const half = MESSAGE_LENGTH / 2;
  return typeof message === 'string' &&
    message.length > MESSAGE_LENGTH &&
    BY_DRIVER.includes(reason as string)
    ? `${message.slice(0, half - 1)}…${message.slice(-half)}`
    : message;
}

/** Projects a core/v1 Event, of the old form (`count`) or the new one (`series`). */
export function projectEvent(raw: unknown): EventFacts | undefined {
  const meta = projectMeta(raw, true);
  const involved = asRecord(meta?.object.involvedObject);
  const kind = asName(involved?.kind, 63);
  const name = asName(involved?.name, 253);
  if (!meta || !kind || !name) return undefined;
  const { object } = meta;
  const uid = asName(involved?.uid, 128);
  const series = asRecord(object.series);
  const facts: EventFacts = {
    ...meta.facts,
    involved: { kind, name, ...(uid && { uid }) },
    type: asText(object.type, 63) ?? 'Normal',
    reason: asText(object.reason, 128) ?? '',
    message: asText(withEnd(object), MESSAGE_LENGTH) ?? '',
    count: asCount(series?.count, asCount(object.count, 1)),
  };
  const eventTime = asTimestamp(object.eventTime);
  const first = asTimestamp(object.firstTimestamp) ?? eventTime;
  if (first) facts.firstTimestamp = first;
  const last =
    asTimestamp(series?.lastObservedTime) ??
    asTimestamp(object.lastTimestamp) ??
    first;
  if (last) facts.lastTimestamp = last;
  return facts;
}

function asIntOrPercent(value: unknown): string | undefined {
  const count = asInteger(value);
  return count === undefined ? asName(value, 16) : String(count);
}

/**
 * Projects a PodDisruptionBudget. Without a selector it covers no pod and is
 * dropped.
 */
export function projectDisruptionBudget(
  raw: unknown,
): DisruptionBudgetFacts | undefined {
  const meta = projectMeta(raw, true);
  const spec = asRecord(meta?.object.spec);
  const selector = projectSelector(spec?.selector);
  if (!meta || !selector) return undefined;
  const status = asRecord(meta.object.status);
  // Like the eviction API, distrust a status that predates the spec.
  const isOutdated =
    Number(status?.observedGeneration) < Number(meta.metadata.generation);
  const facts: DisruptionBudgetFacts = {
    ...meta.facts,
    ...selector,
    disruptionsAllowed: isOutdated ? 0 : asCount(status?.disruptionsAllowed),
  };
  const expectedPods = asCount(status?.expectedPods);
  if (expectedPods > 0) facts.expectedPods = expectedPods;
  if (Object.keys(asRecord(status?.disruptedPods) ?? {}).length > 0)
    facts.countsEviction = true;
  const failure = asList(status?.conditions, 16)
    .map(asRecord)
    .find(it => it?.reason === 'SyncFailed');
  if (facts.disruptionsAllowed === 0) {
    if (facts.countsEviction || failure) facts.isHeld = true;
    if (failure) facts.syncError = asText(failure.message, 256) ?? 'SyncFailed';
  }
  const desired = asCount(status?.desiredHealthy);
  const isMet = desired > 0 && asCount(status?.currentHealthy) >= desired;
  if (
    !isMet &&
    facts.disruptionsAllowed === 0 &&
    spec?.unhealthyPodEvictionPolicy !== 'AlwaysAllow'
  )
    facts.holdsUnreadyPods = true;
  const minAvailable = asIntOrPercent(spec?.minAvailable);
  if (minAvailable) facts.minAvailable = minAvailable;
  const maxUnavailable = asIntOrPercent(spec?.maxUnavailable);
  if (maxUnavailable) facts.maxUnavailable = maxUnavailable;
  return facts;
}
