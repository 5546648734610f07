import { dataSurvival, hasUnlocatedData, isClearedWithPod } from '../../common';
import { findPlacement } from '../../forecast/placement';
import { hasData, unknownReason } from '../../status/contextQueries';
import { evidence } from '../../status/evidence';
import { separationOf, sharedNodes } from '../../status/placement/placement';
import { coveringBudgets } from '../../status/replication/selectors';
import { volumeViews } from '../../status/volumes/volumeViews';
import { isOpaque, isUnpaced } from '../../status/workload';
import { AdviceCase, AdviceCheck, PatchPlan } from '../AdviceCheck';
import { patchFields, patchTemplate } from '../patch';
import { describeRolloutEffect, isReplicated } from '../replicaHelpers';

/**
 * No PodDisruptionBudget limits evictions during drains and node upgrades.
 * Source: https://kubernetes.io/docs/tasks/run-application/configure-pdb/
 */
export const noDisruptionBudget: AdviceCheck = {
  reason: 'NoDisruptionBudget',
  check(subject) {
    if (!isReplicated(subject)) return undefined;
    const { context, set, kind, object } = subject;
    if (!hasData(context, 'poddisruptionbudgets')) {
      return {
        notChecked: `Unknown whether a PodDisruptionBudget exists: ${unknownReason(context, 'poddisruptionbudgets')}.`,
      };
    }
    // Kubernetes evicts no pod that two PDBs cover, so a PDB for one role rules out another.
    if (coveringBudgets(context).length > 0) return undefined;
    // kubectl apply would overwrite another workload's PDB of the same name.
    const isTaken = context.inputs.disruptionBudgets.some(
      it => it.name === set.name,
    );
    const name = isTaken ? `${set.name}-statefulset` : set.name;
    const { matchLabels, matchExpressions } = set;
    const budget = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name, namespace: set.namespace },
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
          'none selects the pods',
        ),
      ],
      patch: {
        type: 'create',
        object: {
          apiVersion: budget.apiVersion,
          kind: budget.kind,
          name,
          namespace: object.namespace,
        },
        body: () => budget,
        remakes: false,
      },
    };
  },
};

/** A rollout or drain stops the next pod before the previous one serves. */
export const noReadinessProbe: AdviceCheck = {
  reason: 'NoReadinessProbe',
  check(subject) {
    if (!isReplicated(subject) || !isUnpaced(subject.set)) return undefined;
    return {
      severity: 'medium',
      sentence: 'The pods have no readiness probe, and minReadySeconds is 0.',
      risk: 'A pod counts as ready as soon as it starts, so a rollout or a series of drains can take all replicas down at once.',
      remedy:
        "Add a readiness probe that passes once the app serves. Or set minReadySeconds above the app's start time, which restarts no pod but paces only rollouts.",
      evidence: [
        evidence(
          subject.name,
          'spec.template.spec.containers[*].readinessProbe',
          'not set',
        ),
      ],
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

/** Plays the rollout of a required anti-affinity, and returns why a pod would get no node or leave its data behind. */
function whyNotSeparable({ context, set }: AdviceCase): string | undefined {
  const pods = new Map(
    context.slots.flatMap(({ ordinal, pod }) =>
      pod?.nodeName ? [[ordinal, pod.nodeName] as const] : [],
    ),
  );
  const rules = [
    ...(set.separation?.rules ?? []),
    { by: 'podAntiAffinity', required: true, topologyKey: HOST } as const,
  ];
  const strict = {
    ...context,
    set: { ...set, separation: { rules, requiredTerms: 1 } },
  };
  for (const slot of [...context.slots].reverse()) {
    const { name, ordinal } = slot;
    const home = pods.get(ordinal);
    const isShared = [...pods].some(
      ([other, node]) => other !== ordinal && node === home,
    );
    if (!isShared) continue;
    const survival = dataSurvival([
      {
        volumes: volumeViews(context, slot)
          .filter(it => it.holdsData || it.claim)
          .filter(it => !isClearedWithPod(it)),
      },
    ]);
    const canMove = hasUnlocatedData({ volumes: volumeViews(context, slot) });
    if (survival === 'dies-with-node' && !canMove) {
      return `The volume of ${name} is on ${home} with another replica, so the pod would stay Pending or start without its data. Move that data to a volume on another node first.`;
    }
    const place = findPlacement(strict, ordinal, { pods, closed: new Set() });
    if (place.found === 'no')
      return `No free node can run ${name}, so it would stay Pending. Add a node that can mount its volumes first.`;
    if (place.found === 'unknown' || survival === 'unknown') {
      return `Check first that another node than ${home} can run ${name} and mount its volumes.`;
    }
    pods.set(ordinal, place.node);
  }
  return undefined;
}

/**
 * Pods can share a node, so one node failure can stop several of them.
 * Source: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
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
    // Most charts only prefer separate nodes, which is enough while it works.
    const areApart =
      context.slots.every(({ pod }) => pod?.nodeName) &&
      sharedNodes(context.slots).length === 0;
    if (rule && areApart && (isOpaque(set) || kind === 'web')) return undefined;
    const obstacle = whyNotSeparable(subject);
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
      remedy: `${obstacle ? `${obstacle} Then require` : 'Require'} pod anti-affinity by node. This needs at least ${set.replicas} schedulable nodes; a pod without a node stays Pending. ${describeRolloutEffect(set)}`,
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
      ...(!obstacle && { patch: patchOf(subject, separation.requiredTerms) }),
    };
  },
};
