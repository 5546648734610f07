import { parseDuration } from '../../input/duration';
import { wholeSeconds } from '../../lib/format';
import {
  asCount,
  asInteger,
  asList,
  asName,
  asRecord,
  asText,
  asTimestamp,
} from '../../lib/json';
import { PodFacts, TolerationFacts } from '../../model';
import { parseQuantity } from '../parseQuantity';
import { projectVeleroOptIn } from './backupTools';
import { projectContainers } from './containers';
import {
  projectFinalizers,
  projectLabels,
  projectMeta,
  projectOwner,
} from './metadata';
import { projectPatroni } from './patroni';
import { projectMounts, projectVolumes } from './podVolumes';

/** `.status.conditions` of a pod. */
function projectPodConditions(
  status: Record<string, unknown> | undefined,
): PodFacts['conditions'] {
  const conditions: PodFacts['conditions'] = [];
  for (const item of asList(status?.conditions, 20)) {
    const condition = asRecord(item);
    const type = asName(condition?.type, 128);
    const state = asName(condition?.status, 16);
    if (!condition || !type || !state) continue;
    const facts: PodFacts['conditions'][number] = { type, status: state };
    const reason = asText(condition.reason, 128);
    if (reason) facts.reason = reason;
    const message = asText(condition.message, 256);
    if (message) facts.message = message;
    const at = asTimestamp(condition.lastTransitionTime);
    if (at) facts.lastTransitionTime = at;
    conditions.push(facts);
  }
  return conditions;
}

/**
 * A pod's permanent tolerations. Timed ones are dropped, because Kubernetes
 * adds them to every pod for node failures.
 */
export function projectTolerations(value: unknown): TolerationFacts[] {
  const tolerations: TolerationFacts[] = [];
  for (const item of asList(value, 64)) {
    const toleration = asRecord(item);
    if (!toleration || asInteger(toleration.tolerationSeconds) !== undefined) {
      continue;
    }
    const key = asName(toleration.key, 317);
    const text = asName(toleration.value, 63);
    const effect = asName(toleration.effect, 63);
    tolerations.push({
      ...(key && { key }),
      operator: toleration.operator === 'Exists' ? 'Exists' : 'Equal',
      ...(text && { value: text }),
      ...(effect && { effect }),
    });
  }
  return tolerations;
}

/** The durations that Go parses. Karpenter ignores any other value. */
const GO_DURATION = /^(?:\d{1,6}(?:\.\d{1,6})?(?:ms|s|m|h)){1,4}$/;

/** Karpenter's annotation is `true`, or a duration since the pod's start. */
function projectDoNotDisrupt(
  annotations: unknown,
  status: Record<string, unknown> | undefined,
): Pick<PodFacts, 'isDoNotDisrupt' | 'doNotDisruptUntil'> {
  const value = asRecord(annotations)?.['karpenter.sh/do-not-disrupt'];
  if (value === 'true') return { isDoNotDisrupt: true };
  if (typeof value !== 'string' || !GO_DURATION.test(value)) return {};
  const end = value
    .split(/(?<=[a-z])(?=\d)/)
    .reduce(
      (time, term) => time + (parseDuration(term) ?? NaN),
      Date.parse(asTimestamp(status?.startTime) ?? ''),
    );
  return end
    ? { doNotDisruptUntil: wholeSeconds(new Date(end).toISOString()) }
    : {};
}

const PHASES = ['Pending', 'Running', 'Succeeded', 'Failed'] as const;
const ORDINAL = /^\d{1,10}$/;

function readOrdinal(
  labels: Record<string, string>,
  name: string,
): number | undefined {
  const label = labels['apps.kubernetes.io/pod-index'];
  if (label !== undefined && ORDINAL.test(label)) return Number(label);
  const ending = name.slice(name.lastIndexOf('-') + 1);
  return name.includes('-') && ORDINAL.test(ending)
    ? Number(ending)
    : undefined;
}

/**
 * How long the pod stays on an unreachable node. Kubernetes adds this
 * toleration to every pod that lacks it.
 */
function readTolerance(spec: Record<string, unknown>): number | undefined {
  const toleration = asList(spec.tolerations, 64)
    .map(asRecord)
    .find(
      item =>
        item?.key === 'node.kubernetes.io/unreachable' &&
        item.effect === 'NoExecute',
    );
  return asInteger(toleration?.tolerationSeconds);
}

function addPlacement(facts: PodFacts, spec: Record<string, unknown>) {
  const tolerance = readTolerance(spec);
  if (tolerance !== undefined) {
    facts.toleratesUnreachableSeconds = asCount(tolerance);
  }
  const tolerations = projectTolerations(spec.tolerations);
  if (tolerations.length > 0) facts.tolerations = tolerations;
  const nodeName = asName(spec.nodeName, 253);
  if (nodeName) facts.nodeName = nodeName;
  const hostname = asName(spec.hostname, 63);
  if (hostname) facts.hostname = hostname;
  const subdomain = asName(spec.subdomain, 63);
  if (subdomain) facts.subdomain = subdomain;
  const grace = asInteger(spec.terminationGracePeriodSeconds);
  if (grace !== undefined) facts.terminationGracePeriodSeconds = asCount(grace);
}

function addSecurity(facts: PodFacts, spec: Record<string, unknown>) {
  const contexts = [spec, ...asList(spec.containers, 64)].map(it =>
    asRecord(asRecord(it)?.securityContext),
  );
  const fsGroup = asInteger(contexts[0]?.fsGroup);
  if (fsGroup !== undefined) facts.fsGroup = fsGroup;
  if (contexts.some(it => it?.runAsNonRoot || asInteger(it?.runAsUser))) {
    facts.isNonRoot = true;
  }
}

function addStatus(facts: PodFacts, status: Record<string, unknown>) {
  facts.phase = PHASES.find(phase => phase === status.phase) ?? 'Unknown';
  const reason = asText(status.reason, 128);
  if (reason) facts.reason = reason;
  const message = asText(status.message, 256);
  if (message) facts.message = message;
  const podIP = asName(status.podIP, 45);
  if (podIP) facts.podIP = podIP;
  const startTime = asTimestamp(status.startTime);
  if (startTime) facts.startTime = startTime;
}

/** Projects a Pod. */
export function projectPod(raw: unknown): PodFacts | undefined {
  const meta = projectMeta(raw, true);
  if (!meta) return undefined;
  const spec = asRecord(meta.object.spec);
  const status = asRecord(meta.object.status);
  const labels = projectLabels(meta.metadata.labels);
  const facts: PodFacts = {
    ...meta.facts,
    labels,
    phase: 'Unknown',
    conditions: projectPodConditions(status),
    containers: projectContainers(spec, status),
    volumes: projectVolumes(spec?.volumes, meta.facts.name),
    mounts: projectMounts(spec),
  };
  const owner = projectOwner(meta.metadata);
  if (owner) facts.owner = owner;
  Object.assign(facts, projectDoNotDisrupt(meta.metadata.annotations, status));
  Object.assign(facts, projectVeleroOptIn(meta.metadata.annotations));
  const patroni = projectPatroni(meta.metadata.annotations);
  if (patroni) facts.patroni = patroni;
  const finalizers = projectFinalizers(meta.metadata);
  if (finalizers) facts.finalizers = finalizers;
  const revision = labels['controller-revision-hash'];
  if (revision) facts.revision = revision;
  const ordinal = readOrdinal(labels, facts.name);
  if (ordinal !== undefined) facts.ordinal = ordinal;
  const grace = asInteger(meta.metadata.deletionGracePeriodSeconds);
  if (grace !== undefined) {
    facts.deletionGracePeriodSeconds = asCount(grace);
  }
  const limit = parseQuantity(
    asRecord(asRecord(spec?.resources)?.limits)?.memory,
  );
  if (limit) facts.memoryLimitBytes = limit;
  if (spec) addPlacement(facts, spec);
  if (spec) addSecurity(facts, spec);
  if (status) addStatus(facts, status);
  return facts;
}
