import {
  asList,
  asName,
  asRecord,
  asText,
  asTextMap,
  asTimestamp,
} from '../../lib/json';
import { isCopyable } from '../../lib/metadataKeys';
import {
  ClaimFacts,
  ClaimOrigin,
  ClaimResizeFacts,
  StorageClassFacts,
  VolumeAttachmentFacts,
} from '../../model';
import { VELERO_CLASS } from '../veleroScope';
import { projectDriverParameters } from '../snapshotDrivers';
import { parseQuantity } from '../parseQuantity';
import {
  projectFinalizers,
  projectLabels,
  projectMeta,
  projectNames,
  projectOwner,
} from './metadata';

/** The `storage` entry of a resource list in whole bytes, rounded up as Kubernetes does. */
export function projectBytes(resourceList: unknown): number | undefined {
  const quantity = parseQuantity(asRecord(resourceList)?.storage);
  return quantity === undefined || quantity < 0
    ? undefined
    : Math.ceil(quantity);
}

const RESIZE_CONDITIONS = [
  'Resizing',
  'FileSystemResizePending',
  'ControllerResizeError',
  'NodeResizeError',
];

function projectResize(raw: unknown): ClaimResizeFacts | undefined {
  const {
    conditions: list,
    allocatedResourceStatuses,
    allocatedResources,
  } = asRecord(raw) ?? {};
  const all = asList(list, 16).map(asRecord);
  const conditions = RESIZE_CONDITIONS.flatMap(type => {
    const found = all.find(it => it?.type === type && it.status === 'True');
    if (!found) return [];
    const message = asText(found.message, 400);
    const since = asTimestamp(found.lastTransitionTime);
    return { type, ...(message && { message }), ...(since && { since }) };
  });
  const status = asName(asRecord(allocatedResourceStatuses)?.storage, 63);
  const allocatedBytes = projectBytes(allocatedResources);
  if (status)
    return { status, ...(allocatedBytes && { allocatedBytes }), conditions };
  return conditions.length > 0 ? { conditions } : undefined;
}

const OWNER_ANNOTATION =
  /^(?:[^/]+\.)?(?:helm\.sh|argoproj\.io|fluxcd\.io|config\.k8s\.io)\/|^kapp\.k14s\.io\/(?!original)/;

/** Kubernetes' own annotations describe one binding, and a request to clone or import would compete with a snapshot. */
export function projectCopiedAnnotations(
  value: unknown,
): Record<string, string> | undefined {
  const annotations = asTextMap(value, {
    entries: 32,
    valueLength: 1024,
    accept: key =>
      isCopyable(key, '') && !/kubernetes\.io\/|clone|import(?!an)/i.test(key),
  });
  return Object.keys(annotations).length > 0 ? annotations : undefined;
}

/** Kubernetes sets this annotation on the side of a binding that it has chosen itself. */
export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';

function projectOrigin(
  spec: Record<string, unknown> | undefined,
  raw: unknown,
): ClaimOrigin {
  const annotations = asRecord(raw) ?? {};
  const filledFrom = projectSourceSnapshot(spec);
  const isGiven = BOUND_BY_CONTROLLER in annotations;
  const isBound = 'pv.kubernetes.io/bind-completed' in annotations;
  return {
    ...(Boolean(spec?.dataSourceRef ?? spec?.dataSource) && {
      hasDataSource: true,
    }),
    ...(filledFrom && { filledFrom }),
    ...(isGiven && { wasGivenVolume: true }),
    ...(isBound && !isGiven && { choseVolume: true }),
  };
}

const PHASES = ['Pending', 'Bound', 'Lost'] as const;

/** The VolumeSnapshot in its own namespace that a PVC or its template is filled from. */
export function projectSourceSnapshot(
  spec: Record<string, unknown> | undefined,
): string | undefined {
  const { kind, name, namespace } =
    asRecord(spec?.dataSourceRef ?? spec?.dataSource) ?? {};
  return kind === 'VolumeSnapshot' && !namespace
    ? asName(name, 253)
    : undefined;
}

/** Projects a PersistentVolumeClaim. */
export function projectClaim(raw: unknown): ClaimFacts | undefined {
  const meta = projectMeta(raw, true);
  if (!meta) return undefined;
  const spec = asRecord(meta.object.spec);
  const status = asRecord(meta.object.status);
  const facts: ClaimFacts = {
    ...meta.facts,
    labels: projectLabels(meta.metadata.labels),
    phase: PHASES.find(phase => phase === status?.phase) ?? 'Unknown',
    accessModes: projectNames(spec?.accessModes, { entries: 8, length: 32 }),
  };
  const annotations = asTextMap(meta.metadata.annotations, {
    entries: 8,
    valueLength: 400,
    accept: key => key.startsWith('stateful-apps.io/') || key === VELERO_CLASS,
  });
  if (Object.keys(annotations).length > 0) facts.annotations = annotations;
  const ofOwner = asTextMap(meta.metadata.annotations, {
    entries: 16,
    valueLength: 1024,
    accept: key => OWNER_ANNOTATION.test(key),
  });
  if (Object.keys(ofOwner).length > 0) facts.ownerAnnotations = ofOwner;
  const copied = projectCopiedAnnotations(meta.metadata.annotations);
  if (copied) facts.copiedAnnotations = copied;
  Object.assign(facts, projectOrigin(spec, meta.metadata.annotations));
  if (facts.phase !== 'Bound' && facts.filledFrom)
    facts.sourceSnapshot = facts.filledFrom;
  if (spec?.volumeMode === 'Block') facts.volumeMode = 'Block';
  const owner = projectOwner(meta.metadata);
  if (owner) facts.owner = owner;
  const finalizers = projectFinalizers(meta.metadata);
  if (finalizers) facts.finalizers = finalizers;
  const storageClassName = asName(spec?.storageClassName, 253);
  if (storageClassName) facts.storageClassName = storageClassName;
  else if (spec?.storageClassName === '') facts.storageClassName = '';
  const volumeName = asName(spec?.volumeName, 253);
  if (volumeName) facts.volumeName = volumeName;
  const requested = projectBytes(asRecord(spec?.resources)?.requests);
  if (requested !== undefined) facts.requestedBytes = requested;
  const actual = projectBytes(status?.capacity);
  if (actual !== undefined) facts.actualBytes = actual;
  const resize = projectResize(status);
  if (resize) facts.resize = resize;
  return facts;
}

const DEFAULT_CLASS_ANNOTATIONS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

/** Projects a StorageClass. */
export function projectStorageClass(
  raw: unknown,
): StorageClassFacts | undefined {
  const meta = projectMeta(raw, false);
  if (!meta) return undefined;
  const { object } = meta;
  const annotations = asRecord(meta.metadata.annotations);
  const parameters = asTextMap(object.parameters, {
    entries: 16,
    valueLength: 512,
    accept: key => /^csi\.storage\.k8s\.io\/.*secret-name/.test(key),
  });
  const claimSecrets = Object.entries(parameters).flatMap(([key, name]) =>
    key.endsWith('name') && /\$\{pvc\.(?!namespace)/.test(name)
      ? `${parameters[`${key}space`]}/${name}`
      : [],
  );
  const provisioner = asName(object.provisioner, 253) ?? '';
  return {
    ...meta.facts,
    ...(claimSecrets.length > 0 && { claimSecrets }),
    provisioner,
    ...projectDriverParameters(provisioner, object.parameters),
    isDefault: DEFAULT_CLASS_ANNOTATIONS.some(
      name => annotations?.[name] === 'true',
    ),
    ...(asName(asRecord(object.parameters)?.type, 63)?.startsWith(
      'hyperdisk-',
    ) && { isHyperdisk: true }),
    bindingMode: asName(object.volumeBindingMode, 63) ?? 'Immediate',
    reclaimPolicy: asName(object.reclaimPolicy, 63) ?? 'Delete',
    allowVolumeExpansion: object.allowVolumeExpansion === true,
  };
}

/** Projects a VolumeAttachment. */
export function projectVolumeAttachment(
  raw: unknown,
): VolumeAttachmentFacts | undefined {
  const meta = projectMeta(raw, false);
  const spec = asRecord(meta?.object.spec);
  const nodeName = asName(spec?.nodeName, 253);
  if (!meta || !nodeName) return undefined;
  const status = asRecord(meta.object.status);
  const facts: VolumeAttachmentFacts = {
    ...meta.facts,
    nodeName,
    attached: status?.attached === true,
  };
  const volume = asName(asRecord(spec?.source)?.persistentVolumeName, 253);
  if (volume) facts.persistentVolumeName = volume;
  const error =
    asText(asRecord(status?.attachError)?.message, 256) ??
    asText(asRecord(status?.detachError)?.message, 256);
  if (error) facts.error = error;
  return facts;
}
