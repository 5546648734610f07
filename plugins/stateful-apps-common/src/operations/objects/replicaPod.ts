import { UpdateStrategy } from '../../model';

/** The fields of a StatefulSet's manifest that `add-storage` changes. @internal */
export interface SetManifest {
  metadata: {
    name: string;
    namespace: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    finalizers?: string[];
    ownerReferences?: object[];
  };
  spec: {
    updateStrategy?: UpdateStrategy;
    volumeClaimTemplates?: object[];
    template: {
      spec: {
        securityContext?: object;
        volumes?: Array<{ name: string }>;
        containers: Array<{ name: string; volumeMounts?: object[] }>;
      };
    };
  };
}

export type Json = Record<string, unknown>;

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

/** The pod template that a ControllerRevision stores. */
export function templateOfRevision(revision: unknown): RawTemplate | undefined {
  const { data } = (revision ?? {}) as {
    data?: { spec?: { template?: Json } };
  };
  const { $patch, ...template } = data?.spec?.template ?? {};
  return template.spec ? (template as RawTemplate) : undefined;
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
