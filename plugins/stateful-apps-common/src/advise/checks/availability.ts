import { evidence } from '../../assess/checks/check';
import { hasData, unknownReason } from '../../assess/contextQueries';
import { separationOf, sharedNodes } from '../../assess/placement';
import { matchesLabels } from '../../lib/labels';
import { AdviceCase, AdviceCheck, PatchPlan } from '../AdviceCheck';
import { patchFields, patchTemplate } from '../patch';
import { describeRolloutEffect, isReplicated } from '../replicaHelpers';

/**
 * No PodDisruptionBudget limits evictions during drains and node upgrades.
 *
 * @internal
 */
export const noDisruptionBudget: AdviceCheck = {
  reason: 'NoDisruptionBudget',
  check(subject) {
    if (!isReplicated(subject)) return undefined;
    const { context, set, kind, object } = subject;
    if (!hasData(context, 'poddisruptionbudgets')) {
      return {
        notChecked: `Unknown whether a PodDisruptionBudget exists: ${unknownReason(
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
          ? 'A node drain or upgrade can evict several servers at once and cause quorum loss.'
          : 'A node drain or upgrade can evict several replicas at once.',
      remedy:
        'Create a PodDisruptionBudget with maxUnavailable: 1. A drain then waits for each evicted pod to return. It does not prevent kubectl delete pod.',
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

/**
 * A strategic patch replaces the whole list of terms, so existing terms require
 * a JSON patch that appends.
 */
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

/**
 * Pods can share a node, so one node failure can stop several of them.
 *
 * @internal
 */
export const notKeptApart: AdviceCheck = {
  reason: 'NotKeptApart',
  check(subject) {
    if (!isReplicated(subject)) return undefined;
    const { context, set, kind, name } = subject;
    const { separation } = set;
    if (!separation) {
      return { notChecked: 'The anti-affinity and spread rules are unknown.' };
    }
    const rule = separationOf(context);
    if (rule?.holds === 'yes') return undefined;
    if (rule?.holds === 'unknown') {
      return {
        notChecked: `Unknown whether pods share a ${rule.topologyKey}.`,
      };
    }
    const why = rule?.required
      ? 'fewer topology domains than pods'
      : 'not required';
    return {
      severity: kind === 'consul' ? 'high' : 'medium',
      sentence: rule
        ? `Pods run on different nodes only if possible (${rule.by}, ${why}).`
        : 'Nothing keeps the pods on different nodes.',
      risk:
        kind === 'consul'
          ? 'One node failure or drain can stop several servers at once and cause quorum loss.'
          : 'One node failure or drain can stop several replicas at once.',
      remedy: `Require pod anti-affinity by node. This needs at least ${
        set.replicas
      } schedulable nodes; a pod without a node stays Pending. ${describeRolloutEffect(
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
          rule ? `${why}, by ${rule.topologyKey}` : 'no rule for these pods',
        ),
        ...sharedNodes(context.slots).map(([node, pods]) =>
          evidence(`Node/${node}`, 'pods', pods.join(', ')),
        ),
      ],
      patch: patchOf(subject, separation.requiredTerms),
    };
  },
};
