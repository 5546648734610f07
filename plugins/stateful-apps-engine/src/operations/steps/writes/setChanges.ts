import {
  ANNOTATION_UPDATE_STRATEGY,
  asRecord,
  Json,
  RawSet,
  RawTemplate,
  RepairAction,
  RESTARTED_AT,
  StatefulSetFacts,
  UpdateStrategy,
  withServerCount,
} from '../../../common';

/**
 * The JSON merge patch from one object to another. Arrays are replaced whole,
 * and removed fields become `null`.
 */
export function mergePatchOf(from: Json, to: Json): Json {
  const patch: Json = {};
  for (const key of new Set([...Object.keys(from), ...Object.keys(to)])) {
    if (JSON.stringify(from[key]) === JSON.stringify(to[key])) continue;
    const [before, after] = [asRecord(from[key]), asRecord(to[key])];
    patch[key] =
      before && after ? mergePatchOf(before, after) : (to[key] ?? null);
  }
  return patch;
}

/**
 * The spec of a StatefulSet after a `change-set` step.
 *
 * @param restored - For a rollback: the template of its revision.
 */
export function changedSpec(
  spec: RawSet['spec'],
  change: Extract<RepairAction, { type: 'change-set' }>['change'],
  restored: RawTemplate = spec.template,
): RawSet['spec'] {
  if ('replicas' in change) return { ...spec, replicas: change.replicas };
  if ('revision' in change) return { ...spec, template: restored };
  if ('bootstrapExpect' in change)
    return {
      ...spec,
      template: withServerCount(spec.template, change.bootstrapExpect),
    };
  const template = structuredClone(spec.template);
  if ('image' in change) {
    template.spec.containers = template.spec.containers.map(it =>
      it.name === change.container ? { ...it, image: change.image } : it,
    );
  } else {
    const annotations = {
      ...template.metadata?.annotations,
      [RESTARTED_AT]: change.restartedAt,
    };
    template.metadata = { ...template.metadata, annotations };
  }
  return { ...spec, template };
}

/** A replica's PVCs as the StatefulSet controller submits them. */
export function replicaClaimManifests({ spec }: RawSet, pod: string): object[] {
  return (spec.volumeClaimTemplates ?? []).map(template => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name: `${template.metadata.name}-${pod}`,
      labels: { ...template.metadata.labels, ...spec.selector?.matchLabels },
      annotations: template.metadata.annotations,
    },
    spec: template.spec,
  }));
}

/** The merge patch that keeps Kubernetes from replacing pods, and saves the strategy for the last step to restore. @internal */
export function pausePatch(saved: UpdateStrategy): {
  metadata: { annotations: object };
  spec: object;
} {
  return {
    metadata: {
      annotations: { [ANNOTATION_UPDATE_STRATEGY]: JSON.stringify(saved) },
    },
    spec: { updateStrategy: { type: 'OnDelete', rollingUpdate: null } },
  };
}

/** Whether a partition holds rollouts only because an operation of 0.3.0 or earlier took it from the source. */
export function hasLeftPartition({
  partition,
  fieldManagers,
  annotations,
}: StatefulSetFacts): boolean {
  return (
    partition > 0 &&
    fieldManagers?.strategy === 'plugin' &&
    !(ANNOTATION_UPDATE_STRATEGY in annotations)
  );
}
