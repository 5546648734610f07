import {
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

/** The nodes that match a search, by zone. Those without a zone are under the empty string. */
export function groupByZone(
  nodes: readonly NodeSummary[],
  search: string,
): Map<string, NodeSummary[]> {
  const text = search.trim().toLowerCase();
  const zones = new Map<string, NodeSummary[]>();
  for (const node of nodes) {
    const { name, zone = '', replicas } = node;
    const names = [name, zone, ...replicas.flatMap(it => [it.name, it.app])];
    if (!names.some(it => it.toLowerCase().includes(text))) continue;
    if (!zones.has(zone)) zones.set(zone, []);
    zones.get(zone)!.push(node);
  }
  return zones;
}
