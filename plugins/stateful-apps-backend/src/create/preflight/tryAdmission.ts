import {
  AppManifests,
  AppRef,
  KubernetesObject,
} from '@stateful-apps/backstage-plugin-common';
import {
  AdmissionFacts,
  AdmissionResult,
  classifyAdmission,
  StandingObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { desiredObject, KubeObject, readKubeObject } from '../write/objects';
import { clusterErrorMessage } from './clusterReads';

type StatefulSet = Extract<KubernetesObject, { kind: 'StatefulSet' }>;

/** Policies may forbid pods that have no controller. */
const PLACEHOLDER_UID = '00000000-0000-4000-8000-000000000000';

const securityContext = z.object({ runAsUser: z.number().optional() });
const podSchema = z.object({
  spec: z.object({
    securityContext: securityContext.optional(),
    containers: z.array(
      z.object({ securityContext: securityContext.optional() }),
    ),
  }),
});

/**
 * Dry-runs the app's StatefulSet and one of its pods. Only the pod passes the
 * whole admission chain, but it requires docs/rbac/preflight.yaml.
 */
export async function tryAdmission(
  gateway: CreateGateway,
  options: {
    ref: AppRef;
    manifests: AppManifests;
    objects: StandingObject[];
    namespace: Pick<KubeObject['metadata'], 'labels' | 'annotations'>;
    signal?: AbortSignal;
  },
): Promise<AdmissionFacts | undefined> {
  const { ref, manifests, objects, signal } = options;
  const set = manifests.objects.find(
    (object): object is StatefulSet => object.kind === 'StatefulSet',
  );
  if (!set || !gateway.dryRunAdmission) return undefined;
  const existing = (kind: string) => {
    const match = objects.find(({ object }) => object.kind === kind);
    return match?.state === 'present' ? match.found : undefined;
  };
  const dryRun = async (build: () => object): Promise<AdmissionResult> => {
    try {
      const answer = await gateway.dryRunAdmission!(ref, build(), { signal });
      const { warnings, object } = answer;
      return { outcome: 'admitted', warnings, hasUid: hasUid(object) };
    } catch (error) {
      const outcome =
        error instanceof GatewayError
          ? classifyAdmission(error.message, !existing('ServiceAccount'))
          : 'unknown';
      return { outcome, message: clusterErrorMessage(error) };
    }
  };
  const found = existing('StatefulSet');
  const [statefulSet, pod] = await Promise.all([
    dryRun(() => desiredObject(set, found ? readKubeObject(found) : undefined)),
    dryRun(() => podOf(set, existing('ServiceAccount') !== undefined)),
  ]);
  const { labels = {}, annotations = {} } = options.namespace;
  return { statefulSet, pod, labels, annotations };
}

/** A pod as the StatefulSet controller would create it. */
function podOf(set: StatefulSet, hasServiceAccount: boolean): object {
  const { name, namespace } = set.metadata;
  const { template, volumeClaimTemplates = [] } = set.spec!;
  const { serviceAccountName, volumes = [], ...spec } = template.spec!;
  const claims = volumeClaimTemplates.map(({ metadata }) => ({
    name: metadata?.name,
    persistentVolumeClaim: { claimName: `${metadata?.name}-${name}-0` },
  }));
  const owner = { apiVersion: 'apps/v1', kind: 'StatefulSet', name };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...template.metadata,
      namespace,
      generateName: `${name}-`,
      ownerReferences: [{ ...owner, uid: PLACEHOLDER_UID, controller: true }],
    },
    spec: {
      ...spec,
      // Admission rejects a pod whose ServiceAccount does not exist yet.
      ...(hasServiceAccount && { serviceAccountName }),
      volumes: [...claims, ...volumes],
    },
  };
}

function hasUid(object: unknown): boolean {
  const spec = podSchema.safeParse(object).data?.spec;
  return [spec, spec?.containers[0]].some(
    part => part?.securityContext?.runAsUser !== undefined,
  );
}
