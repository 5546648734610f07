import { matchesLabels, shellCommand } from '../../common';
import { evidence } from '../../status/evidence';
import { describeFailedCount, permanentLimit } from '../../status/workload';
import { AdviceCheck } from '../AdviceCheck';

const RISK =
  'It blocks every node drain and node upgrade, and a restart through this plugin is refused.';
const PATCH = JSON.stringify({
  spec: { minAvailable: null, maxUnavailable: 1 },
});

/**
 * A PodDisruptionBudget that allows no eviction. One for a single role is left
 * alone, because a switchover frees its pod.
 * Source: https://kubernetes.io/docs/tasks/run-application/configure-pdb/
 */
export const disruptionBudgetBlocks: AdviceCheck = {
  reason: 'DisruptionBudgetBlocks',
  check({ context, set, source }) {
    const budget = context.inputs.disruptionBudgets.find(
      it =>
        matchesLabels(it, set.templateLabels) &&
        (it.syncError ?? permanentLimit(it, set)),
    );
    if (!budget || set.replicas === 0) return undefined;
    const object = `PodDisruptionBudget/${budget.name}`;
    const failed = describeFailedCount(budget);
    if (failed)
      return {
        severity: 'medium',
        ...failed,
        risk: RISK,
        evidence: [
          evidence(
            object,
            'status.conditions[DisruptionAllowed]',
            'SyncFailed',
          ),
        ],
      };
    const limit = permanentLimit(budget, set);
    return {
      severity: 'medium',
      sentence: `PodDisruptionBudget ${budget.name} never allows a disruption (${limit}).`,
      risk: RISK,
      remedy: `Change it to maxUnavailable: 1.${
        set.replicas < 3
          ? ' With so few replicas, an eviction can then interrupt the app.'
          : ''
      } Data that is on no PVC is lost with an evicted pod.`,
      evidence: [evidence(object, 'spec', limit)],
      ...(!source && {
        commands: [
          shellCommand`kubectl -n ${set.namespace} patch pdb ${budget.name} --type=merge -p ${PATCH}`,
        ],
      }),
    };
  },
};
