import { ANNOTATION_ACCEPTED_LOSS, wholeSeconds } from '../../../common';
import { acceptLossCommand } from '../../acceptedLoss';
import { configurationFact } from '../../consul/evidence';
import { operatorStep } from '../../nextStep';
import { AppCheck } from '../AppCheck';

/**
 * Raft compares logs by term and index only, so it joins two clusters without
 * an error and every health check passes. Only the lineage shows the merge.
 */
export const checkMerged: AppCheck = {
  modes: ['ClustersMerged'],
  check({ context, consul }) {
    const { lineage, ref } = context.inputs;
    if (!consul || !lineage?.merge) return undefined;
    const { at, with: other, nodeId } = lineage.merge;
    const name = `${other.namespace}/${other.name}${
      other.cluster === ref.cluster ? '' : ` on ${other.cluster}`
    }`;
    return {
      state: 'needs-person',
      reason: 'ClustersMerged',
      since: wholeSeconds(at),
      sentence: `This Consul cluster has merged with the separate cluster of ${name}. The servers can hold different data, so a read depends on which server is the leader.`,
      next: operatorStep(
        `Stop writes and do not restart servers. Export the keys of one server of each app with consul kv export -stale. Correct retry-join or the Service that connected them, then recreate both clusters and restore each. Afterwards, clear this status with the annotation ${ANNOTATION_ACCEPTED_LOSS}.`,
        acceptLossCommand(context.set),
      ),
      evidence: [
        {
          ...configurationFact(context, consul, `server ${nodeId} of ${name}`),
          at: wholeSeconds(at),
        },
      ],
    };
  },
};
