import { ANNOTATION_BACKUP_SCHEDULE } from '../../annotations';
import { StatefulSetFacts } from '../../model';
import { asCount } from '../../raw/asCount';
import { asInteger } from '../../raw/asInteger';
import { asList } from '../../raw/asList';
import { asName } from '../../raw/asName';
import { asRecord } from '../../raw/asRecord';
import { asText } from '../../raw/asText';
import { asTextMap } from '../../lib/json';
import { detectApp } from '../detect/detectApp';
import { projectClaimTemplate } from '../projectors/projectClaimTemplate';
import { projectLabels } from '../projectors/projectLabels';
import { projectMeta } from './metadata';
import { projectMounts } from './podVolumes';
import { projectOwner } from '../projectors/projectOwner';
import { projectSelector } from '../projectors/projectSelector';
import { projectSeparation } from '../projectors/projectSeparation';
import { projectVolumes } from '../projectors/projectVolumes';

const ANNOTATION_PREFIXES = [
  'stateful-apps.io/',
  'argocd.argoproj.io/',
  'kustomize.toolkit.fluxcd.io/',
  'helm.toolkit.fluxcd.io/',
  'meta.helm.sh/',
];

function projectAnnotations(value: unknown): Record<string, string> {
  const annotations = asTextMap(value, {
    entries: 32,
    // As long as the description of an entity can be.
    valueLength: 2048,
    accept: key => ANNOTATION_PREFIXES.some(prefix => key.startsWith(prefix)),
  });
  // `asTextMap` drops a value with a line break, which would silently disable backups.
  const schedule = asText(asRecord(value)?.[ANNOTATION_BACKUP_SCHEDULE], 2048);
  if (schedule) annotations[ANNOTATION_BACKUP_SCHEDULE] = schedule;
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
export function projectStatefulSet(raw: unknown): StatefulSetFacts | undefined {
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
    app: detectApp(template, meta.metadata.annotations),
    status: projectStatus(meta.object.status),
  };
}
