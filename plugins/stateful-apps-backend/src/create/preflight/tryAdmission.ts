import {
  AppManifests,
  AppRef,
  KubernetesObject,
} from '@stateful-apps/backstage-plugin-common';
import {
  classifyAdmission,
  isDeniedBy,
  RawSet,
  replicaPod,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import {
  AdmissionFacts,
  AdmissionResult,
  keepClaimTemplates,
  StandingObject,
} from '@stateful-apps/engine/create';
import { replicaClaimManifests } from '@stateful-apps/engine/operations';
import { z } from 'zod';
import { KubeObject, readKubeObject } from '../../gateway/kubeObject';
import { desiredObject } from '../write/objects';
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
 * Dry-runs the app's StatefulSet, and a pod and a PVC as its controller would
 * create them. Those two require docs/rbac/preflight.yaml.
 */
export async function tryAdmission(
  gateway: CreateGateway,
  options: {
    ref: AppRef;
    manifests: AppManifests;
    objects: StandingObject[];
    namespace: Pick<KubeObject['metadata'], 'labels' | 'annotations'>;
    senderOnlyPolicies?: readonly string[];
    signal?: AbortSignal;
  },
): Promise<AdmissionFacts | undefined> {
  const { ref, manifests, objects, senderOnlyPolicies, signal } = options;
  const set = manifests.objects.find(
    (object): object is StatefulSet => object.kind === 'StatefulSet',
  );
  if (!set) return undefined;
  const existing = (kind: string) => {
    const match = objects.find(({ object }) => object.kind === kind);
    return match?.state === 'present' ? match.found : undefined;
  };
  const dryRun = async (
    build: () => object,
    exempting?: readonly string[],
  ): Promise<AdmissionResult> => {
    try {
      const answer = await gateway.dryRunAdmission(ref, build(), { signal });
      const { warnings, object } = answer;
      return { outcome: 'admitted', warnings, hasUid: hasUid(object) };
    } catch (error) {
      const outcome =
        error instanceof GatewayError && !isDeniedBy(error.message, exempting)
          ? classifyAdmission(error.message, !existing('ServiceAccount'))
          : 'unknown';
      return { outcome, message: clusterErrorMessage(error) };
    }
  };
  const found = existing('StatefulSet');
  const pvc = claimOf(keepClaimTemplates(set, found) as StatefulSet);
  const [statefulSet, pod, claim] = await Promise.all([
    dryRun(() => desiredObject(set, found ? readKubeObject(found) : undefined)),
    dryRun(
      () => podOf(set, existing('ServiceAccount') !== undefined),
      senderOnlyPolicies,
    ),
    pvc && dryRun(() => pvc, senderOnlyPolicies),
  ]);
  const { labels = {}, annotations = {} } = options.namespace;
  return { statefulSet, pod, claim, labels, annotations };
}

/** The first replica's pod. */
function podOf(set: StatefulSet, hasServiceAccount: boolean): object {
  const stored = asStored(set);
  const pod = replicaPod(stored, stored.spec.template, 0, undefined);
  // Admission rejects a pod whose ServiceAccount does not exist yet.
  if (!hasServiceAccount) delete pod.spec.serviceAccountName;
  return withGeneratedName(pod, set);
}

/** The first replica's PVC. A created app has at most one template. */
function claimOf(set: StatefulSet): object | undefined {
  const [claim] = replicaClaimManifests(
    asStored(set),
    `${set.metadata.name}-0`,
  );
  return claim && withGeneratedName(claim, set);
}

function asStored({ metadata, spec }: StatefulSet): RawSet {
  return { metadata: { ...metadata, uid: PLACEHOLDER_UID }, spec } as RawSet;
}

/** The first replica's object may exist already, which would fail the dry run. */
function withGeneratedName(object: object, set: StatefulSet): object {
  const { name, ...metadata } = (object as KubeObject).metadata;
  const { namespace } = set.metadata;
  const generateName = name.replace(/0$/, '');
  return { ...object, metadata: { ...metadata, namespace, generateName } };
}

function hasUid(object: unknown): boolean {
  const spec = podSchema.safeParse(object).data?.spec;
  return [spec, spec?.containers[0]].some(
    part => part?.securityContext?.runAsUser !== undefined,
  );
}
