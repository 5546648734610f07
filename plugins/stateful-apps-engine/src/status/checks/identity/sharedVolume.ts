import { namedClaims } from '../../../common';
import { serverContainer, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { operatorStep } from '../../nextStep';
import { adviseRecreation } from '../../source/adviseRecreation';
import { THRESHOLDS } from '../../thresholds';
import { sharedDataVolume } from '../../volumes/sharedVolumes';
import { IdentityCase, IdentityCheck, IdentityVerdict } from '../IdentityCheck';

/** What the scheduler and the attach controller say about a volume that is tied to another node or pod. */
const HELD_ELSEWHERE =
  /volume node affinity|PersistentVolume's node affinity|ReadWriteOncePod|Multi-Attach|Waiting for detach/i;

function shared(
  { context }: IdentityCase,
  volume: string,
  holder: string,
  effect: string,
): IdentityVerdict {
  const { set } = context;
  const { sentence } = adviseRecreation(
    context,
    'Recreate the StatefulSet with the template.',
  );
  return {
    state: 'needs-person',
    mode: 'VolumeUnavailable',
    reason: 'SharedVolume',
    sentence: `All replicas share ${volume}, and ${holder} runs on it. ${effect}`,
    next: operatorStep(
      `Do not delete ${volume}: ${holder} uses it. Use volumeClaimTemplates, so that each replica gets its own PVC. Back up the data first. ${sentence}`,
    ),
    evidence: [
      evidence(`StatefulSet/${set.name}`, 'spec.template.spec.volumes', volume),
    ],
  };
}

function cannotMount(item: IdentityCase): IdentityVerdict | undefined {
  const { context, slot } = item;
  const { pod } = slot;
  if (pod?.phase !== 'Pending') return undefined;
  const messages = [
    ...pod.conditions.filter(it => it.status === 'False'),
    ...context.inputs.events.filter(
      it => it.involved.uid === pod.uid && it.reason === 'FailedAttachVolume',
    ),
  ];
  if (!messages.some(({ message = '' }) => HELD_ELSEWHERE.test(message)))
    return undefined;
  for (const name of namedClaims(context.set)) {
    const claim = context.claims.get(name);
    // A volume that many nodes can mount is not what holds the pod back.
    if (claim?.accessModes.some(mode => mode.endsWith('Many'))) continue;
    const holder = context.slots.find(
      ({ pod: other }) =>
        other?.phase === 'Running' &&
        other.volumes.some(it => it.claimName === name),
    );
    if (holder && pod.volumes.some(it => it.claimName === name)) {
      return shared(
        item,
        `PVC ${name}`,
        holder.name,
        'No node is available on which this pod can mount it too.',
      );
    }
  }
  return undefined;
}

/** A second server on the same data directory waits for the lock on `raft.db`, and never opens its API. */
function cannotLock(item: IdentityCase): IdentityVerdict | undefined {
  const { context, slot, consul } = item;
  const { pod } = slot;
  if (
    !consul ||
    pod?.phase !== 'Running' ||
    consul.views.some(it => it.slot === slot)
  )
    return undefined;
  const volume = sharedDataVolume(context);
  const holder = consul.views.find(
    it => volume?.claimName || it.slot.pod?.nodeName === pod.nodeName,
  );
  const { startedAt, restartCount = 0 } = serverContainer(context, slot) ?? {};
  const isLate =
    restartCount > 1 ||
    (timeSince(context, startedAt) ?? 0) > THRESHOLDS.misconfigured;
  if (!volume || !holder || !isLate) return undefined;
  return shared(
    item,
    volume.claimName ? `PVC ${volume.claimName}` : `hostPath ${volume.path}`,
    holder.slot.name,
    'Two Consul servers cannot use the same data directory.',
  );
}

/** A replica that cannot start because another one holds the volume that they share. */
export const checkSharedVolume: IdentityCheck = item => {
  const age = timeSince(item.context, item.slot.pod?.creationTimestamp) ?? 0;
  return age > THRESHOLDS.misconfigured
    ? (cannotMount(item) ?? cannotLock(item))
    : undefined;
};
