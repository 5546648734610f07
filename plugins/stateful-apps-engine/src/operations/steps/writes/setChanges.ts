import { ANNOTATION_UPDATE_STRATEGY } from '../../../annotations';
import { RESTARTED_AT } from '../../../kubernetes/project/templateHash';
import { asRecord } from '../../../lib/json';
import { withServerCount } from '../../../members/consul/serverCount';
import { RepairAction, StatefulSetFacts, UpdateStrategy } from '../../../model';
import { SetManifest } from '../objects/manifests';

type Json = Record<string, unknown>;
type Metadata = Partial<
  Record<'labels' | 'annotations', Record<string, string>>
>;

type Resources = Partial<Record<'limits' | 'requests', Record<string, string>>>;

/** `spec.template` of a StatefulSet, as the API server returns it. */
export type RawTemplate = {
  metadata?: Metadata;
  spec: {
    volumes?: Array<{ name: string }>;
    resources?: Resources;
    containers: Array<{ name: string; resources?: Resources }>;
  };
};

/** A StatefulSet as the API server returns it. */
export interface RawSet {
  metadata: SetManifest['metadata'] & { uid: string };
  spec: {
    replicas?: number;
    serviceName?: string;
    ordinals?: { start?: number };
    selector?: { matchLabels?: Record<string, string> };
    template: RawTemplate;
    volumeClaimTemplates?: Array<{
      metadata: Metadata & { name: string };
      spec?: object;
    }>;
  };
}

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

/** The pod template that a ControllerRevision stores. */
export function templateOfRevision(revision: unknown): RawTemplate | undefined {
  const { data } = (revision ?? {}) as {
    data?: { spec?: { template?: Json } };
  };
  const { $patch, ...template } = data?.spec?.template ?? {};
  return template.spec ? (template as RawTemplate) : undefined;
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

/** A replica's pod as the StatefulSet controller submits it. */
export function replicaPod(
  { metadata: { name: set, uid }, spec }: RawSet,
  template: RawTemplate,
  ordinal: number,
  revision: string | undefined,
): { metadata: Json; spec: Json } & Json {
  const name = `${set}-${ordinal}`;
  const claims = (spec.volumeClaimTemplates ?? []).map(({ metadata }) => ({
    name: metadata.name,
    persistentVolumeClaim: { claimName: `${metadata.name}-${name}` },
  }));
  const others = (template.spec.volumes ?? []).filter(volume =>
    claims.every(claim => claim.name !== volume.name),
  );
  const owner = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: set, uid };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      generateName: `${set}-`,
      annotations: template.metadata?.annotations,
      labels: {
        ...template.metadata?.labels,
        'apps.kubernetes.io/pod-index': String(ordinal),
        'controller-revision-hash': revision,
        'statefulset.kubernetes.io/pod-name': name,
      },
      ownerReferences: [{ ...owner, controller: true }],
    },
    spec: {
      ...template.spec,
      hostname: name,
      subdomain: spec.serviceName || undefined,
      volumes: [...claims, ...others],
    },
  };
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
