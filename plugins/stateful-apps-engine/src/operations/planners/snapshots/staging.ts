import type { PersistentVolumeClaim } from 'kubernetes-types/core/v1';
import {
  asList,
  asRecord,
  harmlessProbes,
  pickFields,
  SNAPSHOT_KEYS,
  STAGING_COMMAND,
  StatefulSetFacts,
  temporarySpec,
  VolumeSwap,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { ownMetadata } from '../../steps/objects/ownMetadata';
import { temporaryPod, TemporaryPod } from '../../steps/objects/temporaryPod';
import { VolumePlace } from './placeVolumes';
import {
  claimMetadataOf,
  nextClaimOf,
  RestoreTarget,
  storageClassOf,
} from './restoreSources';

const MIB = 2 ** 20;
const HOST = 'kubernetes.io/hostname';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

export function exactSize(bytes: number): string {
  return bytes % MIB === 0 ? `${bytes / MIB}Mi` : String(bytes);
}

/** The Secrets that the StorageClass derives from a staging PVC's name or annotations. */
export function stagingSecrets(
  { inputs }: AssessContext,
  { staging }: VolumeSwap,
): string[] {
  const { metadata, spec } = (staging ?? {}) as PersistentVolumeClaim;
  const { claimSecrets = [] } =
    inputs.storageClasses.find(it => it.name === spec?.storageClassName) ?? {};
  return claimSecrets.map(it =>
    it.replace(
      /\$\{pvc\.(?:(name|namespace)|annotations\['([^']+)'\])\}/g,
      (variable, field: 'name' | 'namespace' | undefined, key: string) =>
        (field ? metadata?.[field] : metadata?.annotations?.[key]) ?? variable,
    ),
  );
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
      ...ownMetadata(context.inputs, 'copy', {
        like: claimMetadataOf(context, target),
        own: node
          ? { annotations: { [SNAPSHOT_KEYS.selectedNode]: node } }
          : {},
      }),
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
  /** The pods that it may run beside: its replica, and those that leave their nodes. */
  ignored: string[];
  claims: Array<{ name: string; isBlock: boolean }>;
}

function withExpressions(selector: unknown, more: object[]): object {
  const found = asRecord(selector);
  return {
    ...found,
    matchExpressions: [...asList(found?.matchExpressions, 64), ...more],
  };
}

/** These keys would refer to the staging pod's own labels, which differ from a replica's. */
function withoutLabelKeys(term: object): object {
  return { ...term, matchLabelKeys: undefined, mismatchLabelKeys: undefined };
}

/** The replica's rules. No rule selects a staging pod, so it must be kept from the others explicitly. */
function affinityOf(
  { set: { scheduling = {}, separation }, inputs }: AssessContext,
  { id, place, ignored }: Staging,
): object {
  const { rules = [] } = separation ?? {};
  const hard = rules.filter(it => it.required && it.by === 'podAntiAffinity');
  // The scheduler spreads a StatefulSet's pods even without a rule, but not staging pods.
  const soft = [
    ...rules.filter(it => !hard.includes(it)),
    ...(rules.some(it => it.topologyKey === HOST)
      ? []
      : [{ topologyKey: HOST }]),
  ];
  const avoidTaken = (key: string, nodes = place.taken) => {
    const values = nodes.flatMap(it => it.labels?.[key] ?? []);
    return values.length > 0 ? [{ key, operator: 'NotIn', values }] : [];
  };
  const avoidStaged = ({ topologyKey }: { topologyKey: string }) => ({
    topologyKey,
    labelSelector: { matchLabels: { [SNAPSHOT_KEYS.staging]: id } },
  });
  // Karpenter adds no node for a pod that requires a hostname, so anti-affinity alone covers the replicas that have a pod.
  const vacant = place.taken.filter(
    node =>
      !inputs.pods.some(
        it => it.nodeName === node.name && !ignored.includes(it.name),
      ),
  );
  const avoided = hard.flatMap(it => avoidTaken(it.topologyKey, vacant));
  const terms = scheduling.nodeTerms ?? (avoided.length > 0 ? [{}] : undefined);
  const staying = {
    key: 'statefulset.kubernetes.io/pod-name',
    operator: 'NotIn',
    values: ignored,
  };
  return {
    nodeAffinity: {
      [REQUIRED]: terms && {
        nodeSelectorTerms: terms.map(it => withExpressions(it, avoided)),
      },
      [PREFERRED]: [
        ...soft
          .flatMap(it => avoidTaken(it.topologyKey))
          .map(it => ({ matchExpressions: [it] })),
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
    podAffinity: {
      [REQUIRED]: scheduling.affinityTerms?.map(withoutLabelKeys),
    },
    podAntiAffinity: {
      [REQUIRED]: [
        ...hard.map(avoidStaged),
        ...(scheduling.antiAffinityTerms ?? []).flatMap(term =>
          'labelSelector' in term
            ? {
                ...withoutLabelKeys(term),
                labelSelector: withExpressions(term.labelSelector, [staying]),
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
  context: AssessContext,
  staging: Staging,
): TemporaryPod {
  const { set, inputs } = context;
  const { schedulerName, cpu = 0, memory = 0 } = set.scheduling ?? {};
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
  const spec = temporarySpec(set.podSettings, {
    schedulerName,
    affinity: affinityOf(context, staging),
    containers: [
      {
        name: 'mount',
        // Admission rules allow the app's image. It is neither pulled nor run.
        image: containers?.[0]?.image ?? 'pause',
        imagePullPolicy: 'Never',
        command: [STAGING_COMMAND],
        resources: { requests: resources, limits: resources },
        ...harmlessProbes(STAGING_COMMAND),
        securityContext: {
          ...(pickFields(
            asRecord(set.podSettings?.containers[0]?.securityContext),
            ['runAsUser', 'runAsGroup', 'seLinuxOptions', 'appArmorProfile'],
          ) as object),
          runAsNonRoot: true,
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: ['ALL'] },
          seccompProfile: { type: 'RuntimeDefault' },
        },
        volumeMounts: volumes.flatMap(({ name, claim }) =>
          claim.isBlock ? [] : { name, mountPath: `/${name}`, readOnly: true },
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
  });
  return temporaryPod(
    inputs,
    staging.claims[0].name,
    { [SNAPSHOT_KEYS.staging]: staging.id },
    spec,
  );
}

/** The second choice for a staging pod, if a LimitRange or a policy rejects its small requests. */
export function withAppResources(
  pod: object,
  { podSettings }: StatefulSetFacts,
): object {
  const { spec } = pod as TemporaryPod;
  const { resources = {} } = podSettings?.containers[0] ?? {};
  return {
    ...pod,
    spec: { ...spec, containers: [{ ...spec.containers[0], resources }] },
  };
}
