import {
  BINDING_ONLY,
  createCommand,
  handOverOrder,
  listFirst,
  needsFinalizer,
  podsOfSwap,
  quote,
  RepairStep,
  shellCommand,
  SNAPSHOT_KEYS,
  VolumeSwap,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import {
  keptClaim,
  NewClaim,
  restoredMetadata,
} from '../../steps/objects/swapClaims';
import { VolumeChange, volumePatch } from '../../steps/writes/requests';
import { IF_MISPLACED } from '../shared/steps';
import { GRACE_LIMIT_SECONDS, limitedPods } from './graceLimit';
import { withAppResources } from './staging';

/** The incoming volume has no name until it is provisioned, so the commands keep it in a variable. */
const incoming = (index: number): string => `"\${volume${index}:?}"`;

/** @param volume - Already quoted, because it can be a shell variable. */
function patchVolume(volume: string, change: VolumeChange): string {
  const patch = JSON.stringify(volumePatch(volume, change).body);
  return `kubectl patch pv ${volume} --type=merge -p ${quote(patch)}`;
}

function awaitPhase(volume: string, phase: string): string {
  return `kubectl wait pv ${volume} '--for=jsonpath={.status.phase}=${phase}' --timeout=10m`;
}

function reserve(volume: string, name: string): string[] {
  return [
    awaitPhase(volume, 'Released'),
    patchVolume(volume, { isReserved: true, claim: name }),
    awaitPhase(volume, 'Available'),
  ];
}

/** Frees the incoming volume, and reserves it for the replica's PVC. One that is waiting takes it at once. */
function handOver(
  kubectl: string,
  { source, claim, claimUid }: VolumeSwap,
  index: number,
): string[] {
  return [
    `${kubectl} delete pvc ${quote(source)}`,
    ...reserve(incoming(index), claim).slice(0, claimUid ? undefined : -1),
  ];
}

/** Nothing recreates the PVC of a replica without a pod, or one that the pod template names. */
function createIfMissing(
  kubectl: string,
  { size, ...metadata }: NewClaim,
  index: number,
): string {
  const fields = ['accessModes', 'volumeMode', 'volumeAttributesClassName'];
  const spec = [
    'spec:',
    'volumeName: {.metadata.name}',
    'storageClassName: "{.spec.storageClassName}"',
    ...fields.map(it => `${it}: {.spec.${it}}`),
    'resources:',
    ' requests:',
    `  storage: "${size ?? '{.spec.capacity.storage}'}"`,
  ].join('{"\\n"} ');
  const head = [
    'apiVersion: v1',
    'kind: PersistentVolumeClaim',
    `metadata: ${JSON.stringify(metadata)}`,
  ];
  const exists = `${kubectl} get pvc ${quote(metadata.name)}`;
  return `{ ${exists} || { printf '%s\\n' ${head.map(it => quote(it)).join(' ')}; kubectl get pv ${incoming(index)} -o ${quote(`jsonpath=${spec}`)}; } | ${kubectl} create -f - || ${exists}; }`;
}

/** @param kubectl - With its namespace. */
export function finalizerCommand(
  kubectl: string,
  claims: string[],
  change: 'add' | 'remove',
): string {
  const key =
    change === 'add' ? 'finalizers' : '$deleteFromPrimitiveList/finalizers';
  const patch = JSON.stringify({
    metadata: { [key]: [SNAPSHOT_KEYS.finalizer] },
  });
  return kubectl + shellCommand` patch pvc ${claims} -p ${patch}`;
}

/** Stops all pods together, and waits for them. A second deletion keeps the grace period of the first. */
function deletePods(
  kubectl: string,
  pods: string[],
  limited: string[],
): string[] {
  if (pods.length === 0) return [];
  const remove = (names: string[]) =>
    kubectl + shellCommand` delete pod ${names} --ignore-not-found`;
  if (limited.length === 0) return [remove(pods)];
  const first = `${remove(limited)} --grace-period=${GRACE_LIMIT_SECONDS}`;
  return limited.length === pods.length
    ? [first]
    : [`${first} --wait=false`, remove(pods)];
}

function swapStep(
  context: AssessContext,
  swaps: VolumeSwap[],
  scaleTo: number | undefined,
): RepairStep {
  const { set, slots } = context;
  const kubectl = shellCommand`kubectl -n ${set.namespace}`;
  const claims = swaps.flatMap(it => (it.claimUid ? it.claim : []));
  const vacant = swaps.flatMap(it => (it.claimUid ? [] : it.claim));
  const podsWith = (key: 'lostPodUids' | 'stalePodUids') =>
    slots.flatMap(({ pod }) =>
      pod && swaps.some(it => it[key]?.includes(pod.uid)) ? pod.name : [],
    );
  const holders = [
    ...new Set(swaps.filter(it => it.claimUid).flatMap(podsOfSwap)),
  ];
  const lost = podsWith('lostPodUids');
  const pods = [...new Set([...holders, ...podsWith('stalePodUids')])].filter(
    it => !lost.includes(it),
  );
  const limited = limitedPods(context, swaps).map(it => it.name);
  const ifAny = (names: string[], text: string) =>
    names.length > 0 ? [text] : [];
  const handOvers = (when: 'first' | 'last') =>
    handOverOrder(swaps)[when].flatMap(it =>
      handOver(kubectl, it, swaps.indexOf(it)),
    );
  const isHeld = needsFinalizer(swaps);
  const finalizers = (change: 'add' | 'remove') =>
    isHeld ? [finalizerCommand(kubectl, claims, change)] : [];
  const state = `-o 'jsonpath={.spec.persistentVolumeReclaimPolicy}/{.status.phase}'`;
  const checks = swaps.flatMap(({ volume, claimUid, source }, index) => [
    ...(volume
      ? [`[ "$(kubectl get pv ${quote(volume)} ${state})" = Retain/Bound ]`]
      : []),
    ...(source
      ? [
          `[ "$(kubectl get pv ${incoming(index)} ${state})" = Retain/${claimUid ? 'Available' : 'Bound'} ]`,
        ]
      : []),
  ]);
  const deleted = [
    ...ifAny(claims, `PVC ${listFirst(claims)}`),
    ...ifAny(pods, `pod ${listFirst(pods)}`),
  ];
  return {
    sentence: [
      ...(scaleTo ? [`Scale ${set.name} to ${scaleTo}.`] : []),
      ...ifAny(vacant, `Reserve the new volume for PVC ${listFirst(vacant)}.`),
      ...ifAny(deleted, `Delete ${deleted.join(' and ')}.`),
      ...ifAny(
        limited,
        'A pod with a preStop hook is killed after ten minutes.',
      ),
      ...ifAny(lost, `Force-delete pod ${listFirst(lost)}, whose host is off.`),
      ...(swaps.some(it => it.volume) ? ['Their volumes are retained.'] : []),
    ].join(' '),
    commands: [
      [
        ...checks,
        ...(scaleTo
          ? [
              kubectl +
                shellCommand` scale statefulset/${set.name} --replicas=${scaleTo}`,
            ]
          : []),
        ...handOvers('first'),
        ...finalizers('add'),
        ...ifAny(
          claims,
          kubectl + shellCommand` delete pvc ${claims} --wait=false`,
        ),
        ...ifAny(
          lost,
          kubectl +
            shellCommand` delete pod ${lost} --ignore-not-found --force --grace-period=0`,
        ),
        ...deletePods(kubectl, pods, limited),
        ...handOvers('last'),
      ].join(' && '),

      ...finalizers('remove').map(
        it =>
          `pods=$(${kubectl}${shellCommand` get pod ${holders}`} --ignore-not-found -o name) && [ -z "$pods" ] && ${it}`,
      ),
      kubectl +
        shellCommand` annotate statefulset ${set.name} --overwrite ${`${SNAPSHOT_KEYS.restored}=${swaps[0].claimUid || swaps[0].source}`}`,
    ],
    expects: isHeld
      ? `No pod starts until the second command removes the finalizer ${SNAPSHOT_KEYS.finalizer}. If no backend finishes this step, run its commands yourself.`
      : 'The new PVC binds to the reserved volume.',
    isPointOfNoReturn: true,
    action: {
      type: 'swap-volumes',
      swaps,
      replicas: set.replicas,
      ...(scaleTo && { scaleTo }),
      ...(limited.length > 0 && { graceLimitSeconds: GRACE_LIMIT_SECONDS }),
    },
  };
}

/** Gives a replica's PVC its new volume and its metadata. */
function bindIncoming(
  context: AssessContext,
  kubectl: string,
  swap: VolumeSwap,
  index: number,
): string[] {
  return [
    createIfMissing(kubectl, restoredMetadata(context.inputs, swap), index),
    awaitPhase(incoming(index), 'Bound'),
    kubectl +
      shellCommand` patch pvc ${swap.claim} -p ${JSON.stringify({
        metadata: {
          labels: swap.labels,
          managedFields: swap.manifest && BINDING_ONLY,
        },
        spec: swap.attributesClass && {
          volumeAttributesClassName: swap.attributesClass,
        },
      })}`,
  ];
}

/**
 * Each volume is reserved before its PVC is deleted, because the StatefulSet recreates the PVC at once.
 *
 * @param planned - Those without a source come last.
 */
export function swapSteps(
  context: AssessContext,
  planned: VolumeSwap[],
  scaleTo?: number,
): RepairStep[] {
  // Only the first step needs the manifests of the pods.
  const swaps = planned.map(({ stagingPod: _, ...swap }) => swap);
  const withVolume = swaps.filter(it => it.source || it.volume);
  const pods = planned.flatMap(it => it.stagingPod ?? []);
  const podNames = pods.map(it => it.metadata.name);
  const kept = swaps.flatMap(it => (it.volume ? it.kept : []));
  const kubectl = shellCommand`kubectl -n ${context.set.namespace}`;
  const filled = planned.filter(it => it.source);
  const sources = listFirst(filled.map(it => it.source));
  return [
    {
      sentence: swaps[0].staging
        ? `Restore each snapshot into a new volume, with the temporary PVC ${sources}. Mount it in a temporary pod that runs nothing.`
        : `Find the volume of PVC ${sources}.`,
      commands: [
        ...swaps.flatMap(it => it.staging ?? []).map(createCommand),
        ...pods.map(
          it =>
            `{ ${createCommand(it)} || ${createCommand(withAppResources(it, context.set))}; }`,
        ),
        ...(pods.length > 0
          ? [
              kubectl +
                shellCommand` wait pod ${podNames} --for=condition=PodReadyToStartContainers --timeout=12h`,
              kubectl +
                shellCommand` delete pod ${podNames} --ignore-not-found`,
            ]
          : []),
        ...filled.flatMap(({ source }, index) => [
          `${kubectl} wait pvc ${quote(source)} '--for=jsonpath={.status.phase}=Bound' --timeout=12h`,
          `volume${index}=$(${kubectl} get pvc ${quote(source)} -o 'jsonpath={.spec.volumeName}')`,
          `policy${index}=$(kubectl get pv ${incoming(index)} -o 'jsonpath={.spec.persistentVolumeReclaimPolicy}')`,
        ]),
      ],
      expects: 'Each PVC is Bound. Run the next steps in the same shell.',
      action: { type: 'stage-volumes', swaps: filled },
    },
    {
      sentence:
        "Set the old and the new volumes to Retain, and reserve each new one for its replica's next PVC.",
      commands: withVolume.map((swap, index) =>
        [
          patchVolume(
            `${swap.volume && quote(swap.volume)} ${swap.source && incoming(index)}`.trim(),
            { policy: 'Retain' },
          ),
          ...(swap.claimUid && swap.source
            ? handOver(kubectl, swap, index)
            : []),
        ].join(' && '),
      ),
      expects:
        'Each new volume that replaces another is Available. The pods still run on the old ones.',
      action: { type: 'reserve-volumes', swaps },
    },
    swapStep(context, swaps, scaleTo),
    {
      sentence: `Check that each PVC has its new volume, ${
        kept.length > 0 ? `keep the old one as PVC ${listFirst(kept)}, ` : ''
      }and restore the reclaim policies.`,
      commands: withVolume.map((swap, index) =>
        [
          ...(swap.volume ? reserve(quote(swap.volume), swap.kept) : []),
          ...(swap.source ? bindIncoming(context, kubectl, swap, index) : []),
          ...(swap.volume
            ? [
                createCommand(keptClaim(context.inputs, swap)),
                awaitPhase(quote(swap.volume), 'Bound'),
                patchVolume(quote(swap.volume), { policy: swap.policy }),
              ]
            : []),
          ...(swap.source
            ? [
                `kubectl patch pv ${incoming(index)} -p "spec: {persistentVolumeReclaimPolicy: \${policy${index}:?}}"`,
              ]
            : []),
        ].join(' && '),
      ),
      expects: `All volumes are Bound. A policy is restored only then, because Delete destroys a released volume. ${IF_MISPLACED}`,
      action: { type: 'settle-volumes', swaps },
    },
  ];
}
