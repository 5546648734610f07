import { evidence } from '../../assess/checks/check';
import { hasData, unknownReason } from '../../assess/contextQueries';
import { separationOf, sharedNodes } from '../../assess/placement';
import { matchesLabels } from '../../lib/labels';
import { AdviceCase, AdviceCheck, PatchPlan } from '../AdviceCheck';
import { patchFields, patchTemplate } from '../patch';
import { describeRolloutEffect, isReplicated } from '../replicaHelpers';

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

const HOST = 'kubernetes.io/hostname';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

/** A patch replaces the list of terms as a whole; where there are terms about other pods, one is added. */
function patchOf(subject: AdviceCase, requiredTerms: number): PatchPlan {
  const { matchLabels, matchExpressions } = subject.set;
  const term = {
    labelSelector: {
      matchLabels: { ...matchLabels },
      ...(matchExpressions && { matchExpressions }),
    },
    topologyKey: HOST,
  };
  return requiredTerms > 0
    ? patchFields(subject, [
        {
          op: 'add',
          path: `/spec/template/spec/affinity/podAntiAffinity/${REQUIRED}/-`,
          value: term,
        },
      ])
    : patchTemplate(subject, {
        affinity: { podAntiAffinity: { [REQUIRED]: [term] } },
      });
}

/** Pods that may be on one node, and are lost with it together. @internal */
export const notKeptApart: AdviceCheck = {
  reason: 'NotKeptApart',
  check(subject) {
    if (!isReplicated(subject)) return undefined;
    const { context, set, kind, name } = subject;
    const { separation } = set;
    if (!separation) {
      return { notChecked: 'Not known what keeps the pods apart.' };
    }
    const rule = separationOf(context);
    if (rule?.holds === 'yes') return undefined;
    if (rule?.holds === 'unknown') {
      return {
        notChecked: `Not known whether pods share a ${rule.topologyKey}.`,
      };
    }
    const why = rule?.required ? 'fewer places than pods' : 'not required';
    return {
      severity: kind === 'consul' ? 'high' : 'medium',
      sentence: rule
        ? `Pods are kept on different nodes only where that is possible (${rule.by}, ${why}).`
        : 'Nothing keeps the pods on different nodes.',
      risk:
        kind === 'consul'
          ? 'The loss or the drain of one node may take several servers at once, and with them the quorum.'
          : 'The loss or the drain of one node may take several identities at once.',
      remedy: `Require different nodes. It takes at least ${
        set.replicas
      } nodes that the pods may run on; a pod that finds none waits. ${describeRolloutEffect(
        set,
      )}`,
      evidence: [
        evidence(
          name,
          `spec.template.spec.${
            rule?.by === 'topologySpreadConstraints'
              ? rule.by
              : 'affinity.podAntiAffinity'
          }`,
          rule ? `${why}, by ${rule.topologyKey}` : 'nothing about these pods',
        ),
        ...sharedNodes(context.slots).map(([node, pods]) =>
          evidence(`Node/${node}`, 'pods', pods.join(', ')),
        ),
      ],
      patch: patchOf(subject, separation.requiredTerms),
    };
  },
};
