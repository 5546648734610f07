import { matchesSelector } from '../machinery/matchesSelector';
import { KubeObject } from '../types';
import { insufficientResources } from './insufficientResources';
import { meets } from './meets';
import { SchedulingFacts, NodeRefusal } from './SchedulingFacts';
import { selects } from './selects';
import { unevenSpread } from './unevenSpread';

const UNSCHEDULABLE = {
  key: 'node.kubernetes.io/unschedulable',
  effect: 'NoSchedule',
};

/** Filters one node, in the order of Kubernetes' own plugins. */
export function filterNode(
  facts: SchedulingFacts,
  node: KubeObject,
): NodeRefusal | undefined {
  const { pod } = facts;
  if (node.spec.unschedulable && !tolerates(pod, UNSCHEDULABLE)) {
    return { reasons: ['node(s) were unschedulable'], resolvable: false };
  }
  const untolerated = (node.spec.taints ?? []).some(
    (taint: any) =>
      ['NoSchedule', 'NoExecute'].includes(taint.effect) &&
      !tolerates(pod, taint),
  );
  if (untolerated) {
    return { reasons: ['node(s) had untolerated taint(s)'], resolvable: false };
  }
  if (!matchesNode(pod, node)) {
    return {
      reasons: ["node(s) didn't match Pod's node affinity/selector"],
      resolvable: false,
    };
  }
  const full = insufficientResources(pod, node, facts.placed);
  if (full) return full;
  const pinned =
    facts.volumes.some(volume => !allowsNode(volume, node)) ||
    (facts.selectedNode !== undefined &&
      facts.selectedNode !== node.metadata.name);
  if (pinned) {
    return {
      reasons: ["node(s) didn't match PersistentVolume's node affinity"],
      resolvable: false,
    };
  }
  const nodes = facts.nodes.filter(each => matchesNode(pod, each));
  const uneven = unevenSpread({ ...facts, nodes }, node);
  if (uneven) return uneven;
  if (!isAttracted(facts, node)) {
    return {
      reasons: ["node(s) didn't match pod affinity rules"],
      resolvable: false,
    };
  }
  if (isRepelled(facts, node)) {
    return {
      reasons: ["node(s) didn't match pod anti-affinity rules"],
      resolvable: true,
    };
  }
  return undefined;
}

function tolerates(pod: KubeObject, taint: any): boolean {
  return (pod.spec.tolerations ?? []).some(
    ({ key, effect, operator, value }: any) =>
      (!key || key === taint.key) &&
      (!effect || effect === taint.effect) &&
      (operator === 'Exists' || (value ?? '') === (taint.value ?? '')),
  );
}

function matchesNode(pod: KubeObject, node: KubeObject): boolean {
  const { nodeSelector, affinity } = pod.spec;
  if (
    nodeSelector &&
    !matchesSelector({ matchLabels: nodeSelector }, node.metadata.labels)
  ) {
    return false;
  }
  const terms =
    affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
      ?.nodeSelectorTerms;
  return !terms || matchesTerms(terms, node);
}

function matchesTerms(terms: any[], node: KubeObject): boolean {
  return terms.some(term =>
    matchesSelector(
      { matchExpressions: term.matchExpressions },
      node.metadata.labels,
    ),
  );
}

function allowsNode(volume: KubeObject, node: KubeObject): boolean {
  const terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms;
  return !terms || matchesTerms(terms, node);
}

/**
 * Whether all required affinity terms hold. The first of a group of pods with
 * affinity to each other may go anywhere.
 */
function isAttracted(
  { pod, placed, nodes }: SchedulingFacts,
  node: KubeObject,
) {
  const terms: any[] =
    pod.spec.affinity?.podAffinity
      ?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const isMeant = (other: KubeObject) =>
    terms.every(term => selects(term, pod, other));
  const meant = placed.filter(isMeant);
  return terms.every(term =>
    meant.length > 0
      ? meant.some(other => meets(term, pod, other, other, node, nodes))
      : node.metadata.labels?.[term.topologyKey] !== undefined && isMeant(pod),
  );
}

/**
 * Whether required anti-affinity, the pod's or a placed pod's, excludes the
 * node.
 */
function isRepelled(facts: SchedulingFacts, node: KubeObject): boolean {
  return facts.placed.some(
    other =>
      repels(facts, facts.pod, other, node) ||
      repels(facts, other, facts.pod, node),
  );
}

function repels(
  facts: SchedulingFacts,
  holder: KubeObject,
  target: KubeObject,
  node: KubeObject,
): boolean {
  const placed = holder === facts.pod ? target : holder;
  const terms: any[] =
    holder.spec.affinity?.podAntiAffinity
      ?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return terms.some(term =>
    meets(term, holder, target, placed, node, facts.nodes),
  );
}
