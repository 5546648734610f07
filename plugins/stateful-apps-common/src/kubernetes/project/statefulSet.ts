import {
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_ENTITY,
  ANNOTATION_EXPECTED_OWNER,
  ANNOTATION_MACHINES_OFF,
} from '../../annotations';
import {
  asCount,
  asInteger,
  asList,
  asName,
  asRecord,
  asText,
  asTextMap,
} from '../../lib/json';
import { matchesLabels } from '../../lib/labels';
import {
  ClaimTemplateFacts,
  ControllerRevisionFacts,
  SeparationFacts,
  StatefulSetFacts,
} from '../../model';
import { detectApp } from '../detect/detectApp';
import { MemberDetector } from '../detect/providers';
import {
  projectLabels,
  projectMeta,
  projectNames,
  projectOwner,
  projectSelector,
} from './metadata';
import { projectMounts, projectVolumes } from './podVolumes';
import { projectBytes } from './storage';

/** The namespace and labels of a StatefulSet's pods. */
interface OwnPods {
  namespace: string | undefined;
  labels: Readonly<Record<string, string>>;
}

function selectsOwn(term: Record<string, unknown>, pods: OwnPods): boolean {
  const selector = projectSelector(term.labelSelector);
  if (!selector || !matchesLabels(selector, pods.labels)) return false;
  const namespaces = projectNames(term.namespaces, {
    entries: 64,
    length: 63,
  });
  return (
    namespaces.length === 0 ||
    (pods.namespace !== undefined && namespaces.includes(pods.namespace))
  );
}

/**
 * The anti-affinity and spread rules that separate a pod spec's own pods.
 *
 * @internal
 */
function projectSeparation(
  podSpec: Record<string, unknown> | undefined,
  pods: OwnPods,
): SeparationFacts {
  const affinity = asRecord(asRecord(podSpec?.affinity)?.podAntiAffinity);
  const required = asList(
    affinity?.requiredDuringSchedulingIgnoredDuringExecution,
    64,
  );
  const preferred = asList(
    affinity?.preferredDuringSchedulingIgnoredDuringExecution,
    64,
  ).map(item => asRecord(item)?.podAffinityTerm);
  const spread = asList(podSpec?.topologySpreadConstraints, 64);

  const rules: SeparationFacts['rules'] = [];
  const add = (
    item: unknown,
    rule: Omit<SeparationFacts['rules'][number], 'topologyKey'>,
  ) => {
    const term = asRecord(item);
    const topologyKey = asName(term?.topologyKey, 317);
    if (!term || !topologyKey || !selectsOwn(term, pods)) return;
    rules.push({ ...rule, topologyKey });
  };
  for (const term of required) {
    add(term, { by: 'podAntiAffinity', required: true });
  }
  for (const term of preferred) {
    add(term, { by: 'podAntiAffinity', required: false });
  }
  for (const term of spread) {
    // With a greater skew one node may get several while others have none.
    const strict =
      asRecord(term)?.whenUnsatisfiable !== 'ScheduleAnyway' &&
      asRecord(term)?.maxSkew === 1;
    add(term, { by: 'topologySpreadConstraints', required: strict });
  }
  return { rules, requiredTerms: required.length };
}

/** Projects one entry of `.spec.volumeClaimTemplates`. @internal */
function projectClaimTemplate(raw: unknown): ClaimTemplateFacts | undefined {
  const template = asRecord(raw);
  const name = asName(asRecord(template?.metadata)?.name, 253);
  if (!name) return undefined;
  const spec = asRecord(template?.spec);
  const facts: ClaimTemplateFacts = {
    name,
    accessModes: projectNames(spec?.accessModes, { entries: 8, length: 32 }),
  };
  const storageClassName = asName(spec?.storageClassName, 253);
  if (storageClassName) facts.storageClassName = storageClassName;
  const requested = projectBytes(asRecord(spec?.resources)?.requests);
  if (requested !== undefined) facts.requestedBytes = requested;
  return facts;
}

const OWN_PREFIX = 'stateful-apps.io/';
const ANNOTATION_PREFIXES = [
  OWN_PREFIX,
  'argocd.argoproj.io/',
  'kustomize.toolkit.fluxcd.io/',
  'helm.toolkit.fluxcd.io/',
  'meta.helm.sh/',
];
const MAX_ANNOTATIONS = 32;
/** Long enough for an entity description. */
const MAX_ANNOTATION_LENGTH = 2048;

/** Comma-separated lists, in which a line break separates items too. */
const LIST_ANNOTATIONS = [ANNOTATION_ENTITY, ANNOTATION_MACHINES_OFF];

/**
 * Dropping one of these would silently disable a backup schedule or an owner
 * check, so an overlong value is cut. Other values are dropped, because a cut
 * reference or confirmation could name something else.
 */
const CUT_ANNOTATIONS = [ANNOTATION_BACKUP_SCHEDULE, ANNOTATION_EXPECTED_OWNER];

function projectAnnotations(value: unknown): Record<string, string> {
  const annotations = asTextMap(value, {
    entries: MAX_ANNOTATIONS,
    valueLength: MAX_ANNOTATION_LENGTH,
    accept: key => ANNOTATION_PREFIXES.some(prefix => key.startsWith(prefix)),
  });
  // `asTextMap` drops a value with a line break, which YAML block scalars add.
  const all = asRecord(value) ?? {};
  const ownKeys = Object.keys(all)
    .filter(key => key.startsWith(OWN_PREFIX) && asName(key, 317))
    .slice(0, MAX_ANNOTATIONS);
  for (const key of [ANNOTATION_ENTITY, ...CUT_ANNOTATIONS, ...ownKeys]) {
    const raw = all[key];
    if (key in annotations || typeof raw !== 'string') continue;
    const isTooLong = raw.length > MAX_ANNOTATION_LENGTH;
    if (isTooLong && !CUT_ANNOTATIONS.includes(key)) continue;
    const line = raw
      .slice(0, MAX_ANNOTATION_LENGTH + 1)
      .trim()
      .split('\n')
      .map(each => each.trim())
      .join(LIST_ANNOTATIONS.includes(key) ? ',' : ' ');
    const text = asText(line, MAX_ANNOTATION_LENGTH);
    if (text) annotations[key] = text;
  }
  return annotations;
}

function projectStatus(value: unknown): StatefulSetFacts['status'] {
  const status = asRecord(value);
  const facts: StatefulSetFacts['status'] = {
    replicas: asCount(status?.replicas),
    readyReplicas: asCount(status?.readyReplicas),
    currentReplicas: asCount(status?.currentReplicas),
    updatedReplicas: asCount(status?.updatedReplicas),
  };
  const observed = asInteger(status?.observedGeneration);
  if (observed !== undefined) facts.observedGeneration = observed;
  const current = asName(status?.currentRevision, 253);
  if (current) facts.currentRevision = current;
  const update = asName(status?.updateRevision, 253);
  if (update) facts.updateRevision = update;
  return facts;
}

function projectRetention(value: unknown): StatefulSetFacts['claimRetention'] {
  const policy = asRecord(value);
  return {
    whenDeleted: policy?.whenDeleted === 'Delete' ? 'Delete' : 'Retain',
    whenScaled: policy?.whenScaled === 'Delete' ? 'Delete' : 'Retain',
  };
}

function projectInitVolumes(
  podSpec: Record<string, unknown> | undefined,
): string[] {
  const names = projectMounts({ containers: podSpec?.initContainers }).map(
    ({ volume }) => volume,
  );
  return [...new Set(names)];
}

/** Projects a StatefulSet; one without a spec or a selector is unusable. @internal */
export function projectStatefulSet(
  raw: unknown,
  providers?: readonly MemberDetector[],
): StatefulSetFacts | undefined {
  const meta = projectMeta(raw, true);
  const spec = asRecord(meta?.object.spec);
  const selector = projectSelector(spec?.selector);
  if (!meta || !spec || !selector) return undefined;
  const template = asRecord(spec.template);
  const podSpec = asRecord(template?.spec);
  const updateStrategy = asRecord(spec.updateStrategy);
  const templateLabels = projectLabels(asRecord(template?.metadata)?.labels);
  const initVolumes = projectInitVolumes(podSpec);
  const owner = projectOwner(meta.metadata);
  const limit = asRecord(updateStrategy?.rollingUpdate)?.maxUnavailable;
  const maxUnavailable = asInteger(limit)?.toString() ?? asName(limit, 8);
  return {
    ...meta.facts,
    generation: asCount(meta.metadata.generation),
    labels: projectLabels(meta.metadata.labels),
    annotations: projectAnnotations(meta.metadata.annotations),
    replicas: asCount(spec.replicas, 1),
    startOrdinal: asCount(asRecord(spec.ordinals)?.start),
    serviceName: asName(spec.serviceName, 253) ?? '',
    podManagementPolicy:
      spec.podManagementPolicy === 'Parallel' ? 'Parallel' : 'OrderedReady',
    updateStrategy:
      updateStrategy?.type === 'OnDelete' ? 'OnDelete' : 'RollingUpdate',
    partition: asCount(asRecord(updateStrategy?.rollingUpdate)?.partition),
    ...(maxUnavailable && { maxUnavailable }),
    ...(owner && { owner }),
    minReadySeconds: asCount(spec.minReadySeconds),
    ...selector,
    templateLabels,
    claimTemplates: asList(spec.volumeClaimTemplates, 32).flatMap(
      item => projectClaimTemplate(item) ?? [],
    ),
    claimRetention: projectRetention(spec.persistentVolumeClaimRetentionPolicy),
    templateVolumes: projectVolumes(podSpec?.volumes),
    templateMounts: projectMounts(podSpec),
    terminationGracePeriodSeconds: asCount(
      podSpec?.terminationGracePeriodSeconds,
      30,
    ),
    separation: projectSeparation(podSpec, {
      namespace: meta.facts.namespace,
      labels: templateLabels,
    }),
    ...(initVolumes.length > 0 && { initVolumes }),
    app: detectApp(template, meta.metadata.annotations, providers),
    status: projectStatus(meta.object.status),
  };
}

/** Projects a ControllerRevision; its data (a whole pod template) is dropped. @internal */
export function projectControllerRevision(
  raw: unknown,
): ControllerRevisionFacts | undefined {
  const meta = projectMeta(raw, true);
  if (!meta) return undefined;
  const facts: ControllerRevisionFacts = {
    ...meta.facts,
    revision: asCount(meta.object.revision),
  };
  const owner = projectOwner(meta.metadata);
  if (owner) facts.owner = owner;
  return facts;
}
