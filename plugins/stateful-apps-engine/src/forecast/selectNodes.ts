import {
  cleanText,
  matchesLabels,
  memoize,
  memoizeFrozen,
  NodeFacts,
  NodeQuestion,
  parseLabelSelector,
} from '../common';

interface Selection {
  names: Set<string>;
  error?: string;
}

/** A cluster's forecast asks the same question for each app. */
const selections = memoizeFrozen((nodes: readonly NodeFacts[]) =>
  memoize((question: NodeQuestion) => findNodes(nodes, question)),
);

/**
 * The names of the nodes that a scenario affects, or why there are none.
 *
 * @internal
 */
export function selectNodes(
  nodes: readonly NodeFacts[],
  question: NodeQuestion,
): Selection {
  return selections(nodes)(question);
}

function findNodes(
  nodes: readonly NodeFacts[],
  question: NodeQuestion,
): Selection {
  const select = (
    matches: (node: NodeFacts) => boolean,
    error: () => string,
  ) => {
    const names = new Set(nodes.filter(matches).map(it => it.name));
    return names.size > 0 ? { names } : { names, error: error() };
  };
  if (question.type === 'zone-outage') {
    const { zone } = question;
    return select(
      it => it.zone?.toLowerCase() === zone.toLowerCase(),
      () =>
        `There is no zone ${cleanText(zone, 63)}. Check the name with kubectl get nodes -L topology.kubernetes.io/zone.`,
    );
  }
  const nodeSelector =
    ('nodeSelector' in question && question.nodeSelector) || '';
  if (question.node !== undefined)
    return nodeSelector
      ? {
          names: new Set(),
          error: 'Set either node or nodeSelector, not both.',
        }
      : select(
          it => it.name === question.node,
          () =>
            `There is no node ${question.node}. Check the name with kubectl get nodes.`,
        );

  const text =
    typeof nodeSelector === 'string'
      ? nodeSelector.trim()
      : Object.entries(nodeSelector)
          .map(it => it.join('='))
          .join();
  if (!text)
    return select(
      () => true,
      () => 'The cluster has no nodes.',
    );
  const parsed = parseLabelSelector(text);
  if ('error' in parsed)
    return {
      names: new Set(),
      error: `nodeSelector ${cleanText(text, 200)}: ${parsed.error}`,
    };
  return select(
    it =>
      matchesLabels({ matchExpressions: parsed.requirements }, it.labels ?? {}),
    () =>
      `No node matches ${cleanText(text, 200)}. Check the labels with kubectl get nodes --show-labels.`,
  );
}

/** Why a scenario does not affect an app. @internal */
export function describeUnaffected(
  app: string,
  question: NodeQuestion,
): string {
  if ('node' in question && question.node)
    return `No pod of ${app} runs on ${question.node}.`;
  return question.type === 'zone-outage'
    ? `No pod of ${app} runs in ${question.zone}.`
    : `No pod of ${app} runs on these nodes.`;
}
