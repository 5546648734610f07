import {
  ClaimFacts,
  GuardResult,
  hasNodeAffinity,
  listNames,
  PersistentVolumeFacts,
  PodFacts,
  RepairStep,
  shellCommand,
} from '../../../common';
import {
  definePlanner,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { noOtherActorGuard } from '../../judge/prechecks/commonGuards';
import { patchCommand, volumePatch } from '../../steps/writes/requests';
import {
  claimOf,
  mountedGuard,
  storageGuard,
  unreadGuard,
  whyVolumeDoesNotFit,
} from '../shared/claimGuards';
import { transferLeadershipSteps } from '../shared/leadershipTransfer';
import {
  awaitHealthyStep,
  deletePodsStep,
  IF_MISPLACED,
} from '../shared/steps';

interface Rescue {
  claim: ClaimFacts;
  volume: PersistentVolumeFacts;
}

/** @returns the volume, or why the pod's next PVC would not bind to it. */
function rescueOf(
  subject: OperationCase,
  pod: PodFacts,
  claim: ClaimFacts,
): Rescue | GuardResult {
  const { set, persistentVolumes } = subject.context;
  const { name, volumeName = '' } = claim;
  const volume = persistentVolumes.get(volumeName);
  if (volume?.claim?.name !== name) {
    return storageGuard(
      subject,
      'fail',
      `PVC ${name} has no volume, so there is no data to keep.`,
    );
  }
  const refuse = (why: string, next: string) =>
    storageGuard(
      subject,
      'fail',
      `${why} Do not delete pod ${pod.name} yet. Keep the volume with the command. ${next}`,
      patchCommand(volumePatch(volumeName, { policy: 'Retain' })),
    );
  if (volume.deletionTimestamp) {
    return storageGuard(
      subject,
      'fail',
      `PersistentVolume ${volumeName} is being deleted too, so no PVC can bind to it, whatever its reclaim policy is. Do not delete pod ${pod.name}: copy the data out of it first.`,
    );
  }
  const byHand = `Then replace the PVC with one that has volumeName ${volumeName}.`;
  const template = set.claimTemplates.find(
    it => `${it.name}-${pod.name}` === name,
  );
  if (!template) {
    return refuse(
      `PVC ${name} does not come from a PVC template, so Kubernetes does not recreate it.`,
      byHand,
    );
  }
  const misfit = whyVolumeDoesNotFit(template, claim, volume);
  if (!misfit) return { claim, volume };
  return refuse(
    misfit,
    volume.volumeAttributesClassName === template.volumeAttributesClassName
      ? byHand
      : `Then replace the PVC with one that has volumeName ${volumeName} and the volume's volumeAttributesClassName.`,
  );
}

function reserveStep({ claim, volume }: Rescue): RepairStep {
  return {
    sentence: `Set the reclaim policy of PersistentVolume ${volume.name} to Retain, and reserve it for the next PVC ${claim.name}.`,
    commands: [
      patchCommand(
        volumePatch(volume.name, { policy: 'Retain', isReserved: true }),
      ),
      shellCommand`kubectl wait pv/${volume.name} ${'--for=jsonpath={.status.phase}=Available'} --timeout=1m`,
    ],
    expects:
      'The volume is Available. The old PVC can become Lost; its pod keeps running.',
    action: {
      type: 'reserve-volume',
      volume: volume.name,
      claim: claim.name,
      claimUid: claim.uid,
    },
  };
}

/** Succeeds only for the new PVC, because the reserved volume is not Bound before. */
function boundTest({ claim, volume }: Rescue): string {
  const read = shellCommand`kubectl get pv ${volume.name} -o ${'jsonpath={.status.phase}/{.spec.claimRef.name}'}`;
  return `[ "$(${read})" = ${shellCommand`${`Bound/${claim.name}`}`} ]`;
}

/** The deletion destroys the data unless the patch took effect, so the command checks that first. */
function replacePodStep(pod: PodFacts, rescues: Rescue[]): RepairStep {
  const step = deletePodsStep([pod]);
  const tests = rescues.map(({ volume }) => {
    const read = shellCommand`kubectl get pv ${volume.name} -o ${'jsonpath={.spec.persistentVolumeReclaimPolicy}/{.status.phase}'}`;
    return `[ "$(${read})" = Retain/Available ]`;
  });
  return { ...step, commands: [[...tests, ...step.commands].join(' && ')] };
}

function restoreStep(rescue: Rescue): RepairStep[] {
  const { claim, volume } = rescue;
  const { reclaimPolicy: policy = 'Retain' } = volume;
  if (policy === 'Retain') return [];
  const patch = patchCommand(volumePatch(volume.name, { policy }));
  return [
    {
      sentence: `Set the reclaim policy of PersistentVolume ${volume.name} back to ${policy}.`,
      commands: [`${boundTest(rescue)} && ${patch}`],
      expects: `The volume is patched only if it is bound, because ${policy} destroys a released volume.`,
      action: {
        type: 'restore-reclaim',
        volume: volume.name,
        claim: claim.name,
        policy,
      },
    },
  ];
}

/** The scheduler can overlook the node affinity of a reserved volume. */
function rescheduleStep(
  namespace: string,
  pod: string,
  rescues: Rescue[],
): RepairStep[] {
  const volumes = rescues.flatMap(({ volume }) =>
    hasNodeAffinity(volume) ? volume.name : [],
  );
  if (volumes.length === 0) return [];
  return [
    {
      sentence: `Delete the new pod ${pod} if its node cannot mount the volume.`,
      commands: [
        shellCommand`kubectl -n ${namespace} get events --field-selector ${`involvedObject.name=${pod},reason=FailedMount`}`,
      ],
      expects: `No new event. ${IF_MISPLACED}`,
      action: { type: 'reschedule-pod', pod, volumes },
    },
  ];
}

/**
 * Moves the volume of a terminating PVC to the PVC that replaces it. That takes
 * a new pod, so the pod's other terminating PVCs are rescued with it.
 */
function planRescueClaim(
  subject: OperationCase<'claimUsers'>,
  name: string,
): OperationResult {
  const named = claimOf(subject, name);
  if ('guard' in named) return named;
  const { context, servers } = subject;
  if (!named.deletionTimestamp) {
    return storageGuard(subject, 'fail', `PVC ${name} is not being deleted.`);
  }
  const { pod, ordinal = -1 } =
    context.slots.find(
      slot =>
        slot.role === 'replica' &&
        slot.pod?.volumes.some(({ claimName }) => claimName === name),
    ) ?? {};
  if (!pod) {
    return storageGuard(
      subject,
      'fail',
      `No replica's pod mounts PVC ${name}, so Kubernetes would not recreate it.`,
    );
  }
  const unread = unreadGuard(subject, 'persistentvolumes');
  if (unread) return unread;
  const rescues: Rescue[] = [];
  for (const { claimName = '' } of pod.volumes) {
    const claim = context.claims.get(claimName);
    if (!claim?.deletionTimestamp) continue;
    const rescue = rescueOf(subject, pod, claim);
    if ('guard' in rescue) return rescue;
    rescues.push(rescue);
  }
  const claims = rescues.map(({ claim }) => claim.name);
  const names = listNames(claims);
  return {
    guards: [
      mountedGuard(subject, claims, pod.name) ??
        storageGuard(
          subject,
          'pass',
          `PVC ${names} is terminating, and its volume fits the PVC that the StatefulSet creates next.`,
        ),
      noOtherActorGuard(subject),
    ],
    why: `A deletion cannot be undone, so pod ${pod.name} is replaced, and its new PVC is bound to the same volume.`,
    untouched: ['the data', 'the StatefulSet', 'all other pods and their PVCs'],
    steps: () => [
      ...rescues.map(reserveStep),
      ...(pod.deletionTimestamp
        ? []
        : [
            ...transferLeadershipSteps(subject, [ordinal]),
            replacePodStep(pod, rescues),
          ]),
      {
        sentence: `Wait until the new PVC ${names} is bound to its old volume.`,
        commands: rescues.map(it => `until ${boundTest(it)}; do sleep 2; done`),
        expects: 'The volume is Bound again.',
        action: { type: 'await', until: 'rebound' },
      },
      ...rescues.flatMap(restoreStep),
      ...rescheduleStep(context.inputs.ref.namespace, pod.name, rescues),
      awaitHealthyStep(subject, {
        pod: servers.find(it => it.ordinal !== ordinal)?.name,
      }),
    ],
  };
}

export const rescueClaimPlanner = definePlanner('rescue-claim', {
  needs: ['claimUsers'],
  activity: 'Rescuing a PVC',
  plan: (subject, { claim }) => planRescueClaim(subject, claim),
  result: ({ plan }, { claim }) =>
    plan.steps.every(it => it.action?.type === 'reserve-volume')
      ? `The volume of PVC ${claim} is retained, but the PVC stays Terminating. Run the rescue again once a new PVC and pod are admitted.`
      : `PVC ${claim} is bound to its volume again, with its data.`,
});
