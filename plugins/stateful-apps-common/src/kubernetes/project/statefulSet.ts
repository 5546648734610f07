import {
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_ENTITY,
  ANNOTATION_EXPECTED_OWNER,
  ANNOTATION_MACHINES_OFF,
  ANNOTATION_SNAPSHOTS,
  MANAGED_BY,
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
import {
  serverCountOf,
  withServerCount,
} from '../../members/consul/serverCount';
import {
  ANNOTATION_RESTORE_TEST_SCHEDULE,
  ClaimTemplateFacts,
  ControllerRevisionFacts,
  FieldManagers,
  ImageDefaults,
  StatefulSetFacts,
} from '../../model';
import { projectArgoWrites } from '../argoCd';
import { detectApp } from '../detect/detectApp';
import { MemberDetector } from '../detect/providers';
import { detectWorkload, hasReadinessCheck } from '../detect/workload';
import {
  projectLabels,
  projectMeta,
  projectNames,
  projectOwner,
  projectSelector,
} from './metadata';
import { projectVeleroOptIn } from './backupTools';
import { projectPeerSelectors, projectPodSettings } from './podSettings';
import { projectMounts, projectVolumes } from './podVolumes';
import {
  projectPlacement,
  projectScheduling,
  projectSeparation,
} from './separation';
import {
  projectBytes,
  projectCopiedAnnotations,
  projectSourceSnapshot,
} from './storage';
import { projectStrategyOwner } from './strategyOwner';
import { hashTemplate } from './templateHash';

/** Projects one entry of `.spec.volumeClaimTemplates`. */
function projectClaimTemplate(raw: unknown): ClaimTemplateFacts | undefined {
  const template = asRecord(raw);
  const metadata = asRecord(template?.metadata);
  const name = asName(metadata?.name, 253);
  if (!name) return undefined;
  const spec = asRecord(template?.spec);
  const facts: ClaimTemplateFacts = {
    name,
    accessModes: projectNames(spec?.accessModes, { entries: 8, length: 32 }),
  };
  if (metadata?.labels) facts.labels = projectLabels(metadata.labels);
  const annotations = projectCopiedAnnotations(metadata?.annotations);
  if (annotations) facts.annotations = annotations;
  const storageClassName = asName(spec?.storageClassName, 253);
  if (storageClassName) facts.storageClassName = storageClassName;
  const attributes = asName(spec?.volumeAttributesClassName, 253);
  if (attributes) facts.volumeAttributesClassName = attributes;
  if (spec?.volumeMode === 'Block') facts.volumeMode = 'Block';
  const volumeName = asName(spec?.volumeName, 253);
  if (volumeName) facts.volumeName = volumeName;
  const source = projectSourceSnapshot(spec);
  if (source) facts.sourceSnapshot = source;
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
export const MAX_ANNOTATION_LENGTH = 2048;

/** Comma-separated lists, in which a line break separates items too. */
const LIST_ANNOTATIONS = [ANNOTATION_ENTITY, ANNOTATION_MACHINES_OFF];

/**
 * Dropping one of these would silently change a schedule or disable an owner
 * check, so an overlong value is cut. Other values are dropped, because a cut
 * reference or confirmation could name something else.
 */
const CUT_ANNOTATIONS = [
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_RESTORE_TEST_SCHEDULE,
  ANNOTATION_EXPECTED_OWNER,
];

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

function projectAppliers(value: unknown): FieldManagers | undefined {
  const ownersOf = (field: string) =>
    asList(value, 64)
      .map(item => asRecord(item) ?? {})
      .filter(it => asRecord(asRecord(it.fieldsV1)?.['f:spec'])?.[field]);
  const applierOf = (field: string) =>
    asName(
      ownersOf(field).find(
        it => it.operation === 'Apply' && it.manager !== MANAGED_BY,
      )?.manager,
      128,
    );
  const scalers = ownersOf('f:replicas').map(({ manager }) => manager);
  if (scalers.includes('kube-controller-manager'))
    return { template: applierOf('f:template'), isAutoscaled: true };
  const template = applierOf('f:template');
  // An earlier scale operation took the field from its manager.
  const replicas = scalers.includes(MANAGED_BY)
    ? template
    : applierOf('f:replicas');
  return template || replicas ? { template, replicas } : undefined;
}

function projectFieldManagers(
  metadata: Record<string, unknown>,
  updateStrategy: Record<string, unknown> | undefined,
): FieldManagers | undefined {
  const strategy = projectStrategyOwner(metadata, updateStrategy);
  const argoCd = projectArgoWrites(metadata.managedFields);
  const managers = {
    ...projectAppliers(metadata.managedFields),
    ...(strategy && { strategy }),
    ...(argoCd && { argoCd }),
  };
  return Object.keys(managers).length > 0 ? managers : undefined;
}

/** Projects a StatefulSet; one without a spec or a selector is unusable. */
export function projectStatefulSet(
  raw: unknown,
  providers?: readonly MemberDetector[],
  images?: readonly ImageDefaults[],
): StatefulSetFacts | undefined {
  const meta = projectMeta(raw, true);
  const spec = asRecord(meta?.object.spec);
  const selector = projectSelector(spec?.selector);
  if (!meta || !spec || !selector) return undefined;
  const template = asRecord(spec.template);
  const podSpec = asRecord(template?.spec);
  const updateStrategy = asRecord(spec.updateStrategy);
  const templateLabels = projectLabels(asRecord(template?.metadata)?.labels);
  const own = { namespace: meta.facts.namespace, labels: templateLabels };
  const initVolumes = projectInitVolumes(podSpec);
  const owner = projectOwner(meta.metadata);
  const limit = asRecord(updateStrategy?.rollingUpdate)?.maxUnavailable;
  const maxUnavailable = asInteger(limit)?.toString() ?? asName(limit, 8);
  const strategy = asName(updateStrategy?.type, 63) ?? 'RollingUpdate';
  const fieldManagers = projectFieldManagers(meta.metadata, updateStrategy);
  const { annotations } = meta.metadata;
  const app = detectApp(template, annotations, providers);
  const { workload, errors, snapshots } = detectWorkload(
    meta.facts.name,
    spec,
    annotations,
    images,
  );
  if (errors.length > 0) {
    app.annotationErrors = [
      ...new Set([...(app.annotationErrors ?? []), ...errors]),
    ];
  }
  return {
    ...meta.facts,
    generation: asCount(meta.metadata.generation),
    labels: projectLabels(meta.metadata.labels),
    annotations: {
      ...(snapshots && { [ANNOTATION_SNAPSHOTS]: snapshots }),
      ...projectAnnotations(meta.metadata.annotations),
    },
    replicas: asCount(spec.replicas, 1),
    startOrdinal: asCount(asRecord(spec.ordinals)?.start),
    serviceName: asName(spec.serviceName, 253) ?? '',
    podManagementPolicy:
      spec.podManagementPolicy === 'Parallel' ? 'Parallel' : 'OrderedReady',
    updateStrategy: strategy === 'OnDelete' ? 'OnDelete' : 'RollingUpdate',
    ...(!['OnDelete', 'RollingUpdate'].includes(strategy) && {
      unknownStrategy: strategy,
    }),
    partition: asCount(asRecord(updateStrategy?.rollingUpdate)?.partition),
    ...(maxUnavailable && { maxUnavailable }),
    ...(owner && { owner }),
    minReadySeconds: asCount(spec.minReadySeconds),
    ...selector,
    templateLabels,
    ...projectVeleroOptIn(asRecord(template?.metadata)?.annotations),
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
    separation: projectSeparation(podSpec, own),
    placement: projectPlacement(podSpec, own),
    scheduling: projectScheduling(podSpec, own),
    podSettings: projectPodSettings(podSpec),
    peerSelectors: projectPeerSelectors(podSpec, templateLabels),
    ...(initVolumes.length > 0 && { initVolumes }),
    app,
    workload,
    ...(fieldManagers && { fieldManagers }),
    status: projectStatus(meta.object.status),
  };
}

/** What the init container of a created nginx writes onto a volume. */
function projectPageSource(initContainers: unknown): string | undefined {
  const named = (list: unknown, name: string) =>
    asList(list, 64)
      .map(asRecord)
      .find(it => it?.name === name);
  const html = named(initContainers, 'html');
  const script = asList(html?.command, 3).at(-1);
  if (typeof script !== 'string' || !script.includes('/html/.source'))
    return undefined;
  const checksum = (name: string) => asName(named(html?.env, name)?.value, 64);
  const repository = checksum('SOURCE');
  return repository
    ? `git:${repository}`
    : `configMap:${checksum('PAGES') ?? ''}`;
}

/** Projects a ControllerRevision; of its pod template, only what a rollback checks is kept. */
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
  const template = asRecord(
    asRecord(asRecord(meta.object.data)?.spec)?.template,
  );
  const podSpec = asRecord(template?.spec);
  if (podSpec) {
    const own = {
      namespace: facts.namespace,
      labels: projectLabels(asRecord(template?.metadata)?.labels),
    };
    facts.separation = projectSeparation(podSpec, own);
    facts.placement = projectPlacement(podSpec, own);
    facts.hasReadinessCheck = hasReadinessCheck(podSpec);
    const pageSource = projectPageSource(podSpec.initContainers);
    if (pageSource) facts.pageSource = pageSource;
    facts.templateHash = hashTemplate(template);
    if (serverCountOf(template) !== undefined)
      facts.hashWithoutCount = hashTemplate(withServerCount(template, 0));
    facts.containers = asList(podSpec.containers, 64).map(it => ({
      name: asName(asRecord(it)?.name, 63) ?? '',
      image: asName(asRecord(it)?.image, 512) ?? '',
    }));
  }
  return facts;
}
