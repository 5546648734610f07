import { evidence } from '../../assess/checks/check';
import { hasData } from '../../assess/context/hasData';
import { unknownReason } from '../../assess/context/whyUnknown';
import { matchesLabels } from '../../labels/matchesLabels';
import { AdviceCheck } from '../AdviceCheck';
import { isReplicated } from '../isReplicated';

/** Drains and upgrades of nodes ask a budget before they evict a pod; there is none. @internal */
export const noDisruptionBudget: AdviceCheck = {
  reason: 'NoDisruptionBudget',
  check(subject) {
    if (!isReplicated(subject)) return undefined;
    const { context, set, kind, object } = subject;
    if (!hasData(context, 'poddisruptionbudgets')) {
      return {
        notChecked: `Not known whether there is a disruption budget: ${unknownReason(
          context,
          'poddisruptionbudgets',
        )}.`,
      };
    }
    const covers = context.inputs.disruptionBudgets.some(budget =>
      matchesLabels(budget, set.templateLabels),
    );
    if (covers) return undefined;
    const { matchLabels, matchExpressions } = set;
    const budget = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: set.name, namespace: set.namespace },
      spec: {
        maxUnavailable: 1,
        selector: {
          matchLabels: { ...matchLabels },
          ...(matchExpressions && { matchExpressions }),
        },
      },
    };
    return {
      severity: 'medium',
      sentence: 'No PodDisruptionBudget covers the pods.',
      risk:
        kind === 'consul'
          ? 'A drain or an upgrade of nodes may evict several servers at once, and with them the quorum.'
          : 'A drain or an upgrade of nodes may evict several identities at once.',
      remedy:
        'Allow one pod to be unavailable at a time. A drain then waits for the one before; it does not bind those who delete pods.',
      evidence: [
        evidence(
          `Namespace/${set.namespace}`,
          'poddisruptionbudgets',
          `${context.inputs.disruptionBudgets.length}, none of which selects the pods`,
        ),
      ],
      patch: {
        type: 'create',
        object: {
          apiVersion: budget.apiVersion,
          kind: budget.kind,
          name: set.name,
          namespace: object.namespace,
        },
        body: () => budget,
        remakes: false,
      },
    };
  },
};
