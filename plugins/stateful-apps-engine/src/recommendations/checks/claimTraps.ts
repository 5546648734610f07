import { namedClaims } from '../../common';
import { evidence } from '../../status/evidence';
import { adviseRecreation } from '../../status/source/adviseRecreation';
import { sharedDataVolume } from '../../status/volumes/sharedVolumes';
import { AdviceCheck } from '../AdviceCheck';

/**
 * One PVC for all replicas, where each needs its own. There is no patch: the
 * data has to be moved.
 * Source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
 */
export const sharedVolume: AdviceCheck = {
  reason: 'SharedVolume',
  check({ context, set, name }) {
    if (set.replicas < 2) return undefined;
    const dataClaim = sharedDataVolume(context)?.claimName;
    const claim =
      dataClaim ??
      namedClaims(set).find(it =>
        context.claims
          .get(it)
          ?.accessModes.every(mode => mode.includes('Once')),
      );
    if (!claim) return undefined;
    const { sentence } = adviseRecreation(context, 'Recreate the StatefulSet.');
    return {
      severity: dataClaim ? 'high' : 'medium',
      sentence: `All ${set.replicas} replicas share PVC ${claim}.`,
      risk: dataClaim
        ? 'Only one Consul server can use a data directory, so the others never start.'
        : 'Only one node can mount the PVC. Replicas on other nodes never start, and losing that node stops all of them.',
      remedy: `Use volumeClaimTemplates, so that each replica gets its own PVC. Back up the data. ${sentence} Then restore the data. Keep PVC ${claim} until then: running pods use it.`,
      evidence: [
        evidence(name, 'spec.template.spec.volumes', `claimName ${claim}`),
      ],
    };
  },
};

/** A PVC retention policy under which one command deletes all of Consul's data. */
export const retentionDeletesData: AdviceCheck = {
  reason: 'RetentionDeletesData',
  check({ consul, set, name, object }) {
    const fields = (['whenScaled', 'whenDeleted'] as const).filter(
      it => set.claimRetention[it] === 'Delete',
    );
    if (!consul || set.claimTemplates.length === 0 || fields.length === 0)
      return undefined;
    const actions = fields
      .map(it =>
        it === 'whenScaled'
          ? 'scale the StatefulSet down'
          : 'delete the StatefulSet',
      )
      .join(' or ');
    return {
      severity: 'medium',
      sentence: `Kubernetes deletes PVCs when you ${actions}.`,
      risk: 'One command can permanently delete the data of all these servers.',
      remedy:
        'Set persistentVolumeClaimRetentionPolicy to Retain. No pod restarts.',
      evidence: fields.map(it =>
        evidence(
          name,
          `spec.persistentVolumeClaimRetentionPolicy.${it}`,
          'Delete',
        ),
      ),
      patch: {
        type: 'json',
        object,
        body: () =>
          fields.map(it => ({
            op: 'replace',
            path: `/spec/persistentVolumeClaimRetentionPolicy/${it}`,
            value: 'Retain',
          })),
        remakes: false,
      },
    };
  },
};
