import {
  ANNOTATION_DATA_VOLUMES,
  ANNOTATION_REPLICATION,
  namedClaims,
  nameVolumes,
} from '../../../common';
import { joinNames } from '../../../forecast/wording';
import { IdentitySlot } from '../../../status/context';
import { identityAt } from '../../../status/contextQueries';
import { dataClaims } from '../../../status/losses/copies';
import { majorityLoss } from '../../../status/members/majorityLoss';
import {
  losesMemory,
  replicationEvidence,
} from '../../../status/replication/description';
import { assessPatroni } from '../../../status/replication/patroni';
import { withPrecautions } from '../../../status/source/adviseRecreation';
import { isDataOpaque, isStated } from '../../../status/workload';
import { OperationCase } from '../../facts/OperationCase';
import { RiskFinding } from '../riskRules';
import { isUp, Round } from '../Round';

type Found = RiskFinding | undefined;

/** The running replicas that a scale-down removes, and that may have data of their own on a PVC. */
export function removedWithData(
  subject: OperationCase,
  rounds: readonly Round[],
): IdentitySlot[] {
  const { context, identities } = subject;
  if (
    !isDataOpaque(context.set) ||
    context.set.claimTemplates.length === 0 ||
    assessPatroni(context)
  )
    return [];
  return rounds
    .flatMap(it => (it.replicas ? it.stopped : []))
    .filter(
      slot =>
        identities
          .get(slot.ordinal)
          ?.volumes.some(it => it.holdsData && it.claim) &&
        (isUp(subject, slot) || slot.pod?.phase === 'Running'),
    );
}

export function shardRemovedRisk(
  subject: OperationCase,
  rounds: readonly Round[],
): Found {
  const { data } = replicationEvidence(subject.context).apparent;
  const removed = removedWithData(subject, rounds);
  if (removed.length === 0 || (data && data.value !== 'part')) return undefined;
  return {
    sentence: `Data that is only on ${joinNames(removed.map(it => it.name))} becomes unavailable. If the app has shards or a primary there, move them first.${
      isStated(data)
        ? ''
        : ` If the replicas are copies, annotate the StatefulSet with ${ANNOTATION_REPLICATION}=quorum or =primary.`
    }`,
  };
}

/** A new replica mounts the PVC that the pod template names, like all others. */
export function sharedClaimRisk(
  { context: { set, claims } }: OperationCase,
  rounds: readonly Round[],
): Found {
  if (!rounds.some(({ replicas = 0 }) => replicas > Math.max(set.replicas, 1)))
    return undefined;
  for (const name of namedClaims(set)) {
    const volume = set.templateVolumes.find(it => it.claimName === name);
    const isWritten = set.templateMounts.some(
      it => it.volume === volume?.name && !it.readOnly && !it.subPathPer,
    );
    const isExclusive = claims
      .get(name)
      ?.accessModes.every(it => it.startsWith('ReadWriteOnce'));
    // Replicas that already share a ReadWriteMany volume are meant to.
    if (!isExclusive && (!isWritten || set.replicas > 1)) continue;
    return {
      sentence: `All replicas mount PVC ${name}.${
        isWritten ? ' Two servers in one data directory can corrupt it.' : ''
      }${
        isExclusive
          ? ' It is ReadWriteOnce, so a pod on another node cannot start.'
          : ''
      } ${withPrecautions({ set }, 'Use volumeClaimTemplates instead.')}`,
    };
  }
  return undefined;
}

/** A primary that restarts empty empties its replicas too. */
export function memoryDataLostRisk(
  subject: OperationCase,
  rounds: readonly Round[],
): Found {
  const { image } = subject.context.set.workload ?? {};
  const stopped = rounds
    .flatMap(it => (it.isForced ? [] : it.stopped))
    .filter(
      it =>
        it.pod?.phase === 'Running' &&
        (isUp(subject, it) ||
          it.pod.containers.every(
            ({ init, state }) => init || state === 'running',
          )),
    );
  if (!image || !losesMemory(subject.context, stopped)) return undefined;
  // Only `none` silences this risk, and it declares these volumes scratch space too.
  const volumes = subject.view.identities
    .flatMap(it => it.volumes)
    .filter(it => !it.claim && it.source !== 'container')
    .filter(it => it.holdsData || it.content === 'maybe-data');
  const files =
    volumes.length > 0
      ? `, and you need no file in ${nameVolumes(volumes)}`
      : '';
  return {
    sentence: `${image.name} saves nothing to disk (--save '', and no --appendonly yes), so all data of ${joinNames(stopped.map(it => it.name))} is lost. Replicas that follow it are emptied too. If it is only a cache${files}, annotate the StatefulSet with ${ANNOTATION_DATA_VOLUMES}=none.`,
  };
}

/** A member that restarts can discard its data for that of the emptied majority. */
export function survivorStoppedRisk(
  { context }: OperationCase,
  rounds: readonly Round[],
): Found {
  const affected = (majorityLoss(context)?.survivors ?? [])
    .map(({ ordinal }) => identityAt(context, ordinal))
    .filter(slot =>
      rounds.some(
        ({ stopped, started, deletedClaims }) =>
          [...stopped, ...started].some(it => it.ordinal === slot.ordinal) ||
          dataClaims(context, slot).some(it => deletedClaims.includes(it)),
      ),
    );
  if (affected.length === 0) return undefined;
  return {
    sentence: `The data from before the majority was emptied is on ${joinNames(affected.map(it => it.name))}. This operation can destroy it: a member that starts again may copy the emptied members. Save that data first.`,
  };
}
