import { AssessContext } from '../../assess/context';
import { asList, asRecord } from '../../lib/json';
import {
  SNAPSHOT_KEYS,
  STAGING_COMMAND,
  StatefulSetFacts,
  VolumeSwap,
} from '../../model';
import { VolumePlace } from './placeVolumes';
import { nextClaimOf, RestoreTarget, storageClassOf } from './restoreSources';

const MIB = 2 ** 20;
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

export function exactSize(bytes: number): string {
  return bytes % MIB === 0 ? `${bytes / MIB}Mi` : String(bytes);
}

/** The PVC that provisions a new volume from a snapshot, on `node` if one is given. */
export function stagingClaim(
  context: AssessContext,
  target: RestoreTarget,
  name: string,
  node?: string,
): object {
  const { claim, source } = target;
  const next = nextClaimOf(context, target);
  const bytes = Math.max(
    next.requestedBytes ?? 0,
    claim?.actualBytes ?? claim?.requestedBytes ?? 0,
    source.snapshot?.restoreBytes ?? 0,
  );
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name,
      namespace: context.set.namespace,
      ...(node && { annotations: { [SNAPSHOT_KEYS.selectedNode]: node } }),
    },
    spec: {
      storageClassName: storageClassOf(context, target)?.name,
      accessModes: next.accessModes,
      volumeMode: next.volumeMode,
      volumeAttributesClassName: next.volumeAttributesClassName,
      resources: { requests: { storage: exactSize(bytes) } },
      dataSourceRef: {
        apiGroup: 'snapshot.storage.k8s.io',
        kind: 'VolumeSnapshot',
        name: source.name,
      },
    },
  };
}

/** What the staging pod of one replica is built from. */
interface Staging {
  id: string;
  place: VolumePlace;
  /** The names of all pods that get new volumes. */
  restored: string[];
  claims: Array<{ name: string; isBlock: boolean }>;
}

function withExpressions(selector: unknown, more: object[]): object {
  const found = asRecord(selector);
  return {
    ...found,
    matchExpressions: [...asList(found?.matchExpressions, 64), ...more],
  };
}

/** The replica's rules. Without its labels, the pod must be kept from the other replicas' nodes and staging pods explicitly. */
function affinityOf(
  { scheduling = {}, separation }: StatefulSetFacts,
  { id, place, restored }: Staging,
): object {
  const { rules = [] } = separation ?? {};
  const hard = rules.filter(it => it.required && it.by === 'podAntiAffinity');
  const soft = rules.filter(it => !hard.includes(it));
  const avoidTaken = ({ topologyKey: key }: { topologyKey: string }) => {
    const values = place.taken.flatMap(it => it.labels?.[key] ?? []);
    return values.length > 0 ? [{ key, operator: 'NotIn', values }] : [];
  };
  const avoidStaged = ({ topologyKey }: { topologyKey: string }) => ({
    topologyKey,
    labelSelector: { matchLabels: { [SNAPSHOT_KEYS.staging]: id } },
  });
  const avoided = hard.flatMap(avoidTaken);
  const terms = scheduling.nodeTerms ?? (avoided.length > 0 ? [{}] : undefined);
  const notRestored = {
    key: 'statefulset.kubernetes.io/pod-name',
    operator: 'NotIn',
    values: restored,
  };
  return {
    nodeAffinity: {
      [REQUIRED]: terms && {
        nodeSelectorTerms: terms.map(it => withExpressions(it, avoided)),
      },
      [PREFERRED]: [
        ...soft.flatMap(avoidTaken).map(it => ({ matchExpressions: [it] })),
        ...(place.fallback
          ? [
              {
                matchFields: [
                  {
                    key: 'metadata.name',
                    operator: 'In',
                    values: [place.fallback],
                  },
                ],
              },
            ]
          : []),
      ].map(preference => ({ weight: 100, preference })),
    },
    podAffinity: { [REQUIRED]: scheduling.affinityTerms },
    podAntiAffinity: {
      [REQUIRED]: [
        ...hard.map(avoidStaged),
        ...(scheduling.antiAffinityTerms ?? []).flatMap(term =>
          'labelSelector' in term
            ? {
                ...term,
                labelSelector: withExpressions(term.labelSelector, [
                  notRestored,
                ]),
              }
            : [],
        ),
      ],
      [PREFERRED]: soft.map(it => ({
        weight: 100,
        podAffinityTerm: avoidStaged(it),
      })),
    },
  };
}

/** A pod that the scheduler places like the replica, and whose container never starts. It meets Pod Security `restricted`. */
export function stagingPod(
  { set, inputs }: AssessContext,
  staging: Staging,
): VolumeSwap['stagingPod'] {
  const {
    nodeSelector,
    tolerations,
    schedulerName,
    cpu = 0,
    memory = 0,
  } = set.scheduling ?? {};
  // A new node needs room for the replica. Its own node has that already.
  const share = staging.place.home ? 0 : 1;
  const resources = {
    cpu: `${Math.max(10, Math.round(share * cpu * 1000))}m`,
    memory: exactSize(Math.max(32 * MIB, Math.ceil(share * memory))),
  };
  const { containers } =
    inputs.controllerRevisions.find(
      it => it.name === set.status.updateRevision,
    ) ?? {};
  const volumes = staging.claims.map((claim, index) => ({
    name: `volume-${index}`,
    claim,
  }));
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: staging.claims[0].name,
      namespace: set.namespace,
      labels: { [SNAPSHOT_KEYS.staging]: staging.id },
      annotations: {
        'sidecar.istio.io/inject': 'false',
        'linkerd.io/inject': 'disabled',
      },
    },
    spec: {
      nodeSelector,
      tolerations,
      schedulerName,
      affinity: affinityOf(set, staging),
      automountServiceAccountToken: false,
      terminationGracePeriodSeconds: 1,
      containers: [
        {
          name: 'mount',
          // Admission rules allow the app's image. It is neither pulled nor run.
          image: containers?.[0]?.image ?? 'pause',
          imagePullPolicy: 'Never',
          command: [STAGING_COMMAND],
          resources: { requests: resources, limits: resources },
          securityContext: {
            runAsNonRoot: true,
            allowPrivilegeEscalation: false,
            readOnlyRootFilesystem: true,
            capabilities: { drop: ['ALL'] },
            seccompProfile: { type: 'RuntimeDefault' },
          },
          volumeMounts: volumes.flatMap(({ name, claim }) =>
            claim.isBlock
              ? []
              : { name, mountPath: `/${name}`, readOnly: true },
          ),
          volumeDevices: volumes.flatMap(({ name, claim }) =>
            claim.isBlock ? { name, devicePath: `/${name}` } : [],
          ),
        },
      ],
      volumes: volumes.map(({ name, claim }) => ({
        name,
        persistentVolumeClaim: { claimName: claim.name },
      })),
    },
  };
  return pod;
}
