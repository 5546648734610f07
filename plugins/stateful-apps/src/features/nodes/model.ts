import {
  FORECAST_OUTCOMES,
  NodeQuestion,
  NodeSummary,
  parseAppId,
} from '@stateful-apps/backstage-plugin-common';

/** A question as the URL holds it. */
export type UrlQuestion = NodeQuestion & { nodeSelector?: string };

/** Reads the question, whose parameters are named as in the API. The backend validates the values. */
export function readQuestion(
  parameters: URLSearchParams,
): UrlQuestion | undefined {
  const type = parameters.get('type');
  const read = (name: string) => parameters.get(name) ?? '';
  switch (type) {
    case 'drain-node':
    case 'lose-node':
      return { type, node: read('node') };
    case 'zone-outage':
      return { type, zone: read('zone') };
    case 'replace-nodes':
      return { type, nodeSelector: read('nodeSelector') };
    default:
      return undefined;
  }
}

/** The node, zone or selector of a question. */
export function subjectOf(question: UrlQuestion): string | undefined {
  if ('node' in question) return question.node;
  return 'zone' in question ? question.zone : question.nodeSelector;
}

/** The path of an app's board, relative to the Nodes view. */
export function boardPath(id: string): string {
  const { cluster, namespace, name } = parseAppId(id);
  return ['..', ...[cluster, namespace, name].map(encodeURIComponent)].join(
    '/',
  );
}

/** The nodes whose name, zone, replicas or apps contain a text. */
export function searchNodes(
  nodes: readonly NodeSummary[],
  search: string,
): NodeSummary[] {
  const text = search.trim().toLowerCase();
  return nodes.filter(({ name, zone = '', replicas }) =>
    [name, zone, ...replicas.flatMap(it => [it.name, it.app])].some(it =>
      it.toLowerCase().includes(text),
    ),
  );
}

/** Sorts by the outcome of a drain, and then by the leaders and primaries that it would move. */
export function sortByRisk(
  nodes: readonly NodeSummary[],
  isWorstFirst: boolean,
): NodeSummary[] {
  const outcomes = Object.keys(FORECAST_OUTCOMES);
  const leaders = (node: NodeSummary) =>
    node.replicas.filter(it => it.role).length;
  const byRisk = (a: NodeSummary, b: NodeSummary) =>
    outcomes.indexOf(a.drain) - outcomes.indexOf(b.drain) ||
    leaders(a) - leaders(b);
  return [...nodes].sort((a, b) =>
    isWorstFirst ? byRisk(b, a) : byRisk(a, b),
  );
}
