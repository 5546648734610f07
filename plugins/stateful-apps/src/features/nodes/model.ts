import {
  ForecastLabel,
  NodeQuestion,
  NodeSummary,
  parseAppId,
} from '@stateful-apps/backstage-plugin-common';
import {
  countLabels,
  impactRank,
  labelsOf,
} from '@stateful-apps/backstage-plugin-common/internal';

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

/** The URL parameters that ask a question. */
export function questionParameters(
  cluster: string,
  question: UrlQuestion,
): URLSearchParams {
  return new URLSearchParams(
    Object.entries({ cluster, ...question }).filter(([, value]) => value),
  );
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

/** An app's name within its cluster. */
export function appName(id: string): string {
  const { namespace, name } = parseAppId(id);
  return `${namespace}/${name}`;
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

/** A lesser harm stays in view if it can stop an app: Reduced capacity does not tell of another app's outage. */
const OUTAGES: readonly ForecastLabel[] = [
  'temporarily-unavailable',
  'at-risk',
  'down',
  'quorum-lost',
];

/** The labels of a node's row, worst harm first, each with the apps that cause it. */
export function drainFindings(
  node: NodeSummary,
): Array<{ label: ForecastLabel; apps: string[] }> {
  const { impact } = node;
  const own = labelsOf(impact);
  return countLabels([impact, ...node.replicas.flatMap(it => it.impact ?? [])])
    .filter(({ label }) => own.includes(label) || OUTAGES.includes(label))
    .map(({ label }) => ({
      label,
      apps: [
        ...new Set(
          node.replicas.flatMap(it =>
            it.impact && labelsOf(it.impact).includes(label) ? it.app : [],
          ),
        ),
      ].sort(),
    }));
}

/** Most drains cost some capacity, so a mark for that would mark every replica. */
const MARKED: readonly ForecastLabel[] = [
  'data-lost',
  ...OUTAGES,
  'blocked',
  'unknown',
];

/** Those that cause a warning of the row come first, with its label. Then follow leaders and primaries. */
export function sortReplicas(
  node: NodeSummary,
): Array<NodeSummary['replicas'][number] & { cause?: ForecastLabel }> {
  const warnings = drainFindings(node).filter(it => MARKED.includes(it.label));
  const rankOf = ({ app }: { app: string }) => {
    const index = warnings.findIndex(it => it.apps.includes(app));
    return index < 0 ? warnings.length : index;
  };
  return node.replicas
    .map(it => ({ ...it, cause: warnings.at(rankOf(it))?.label }))
    .sort(
      (a, b) =>
        rankOf(a) - rankOf(b) ||
        Number(!a.role) - Number(!b.role) ||
        a.name.localeCompare(b.name),
    );
}

/** Sorts by the impact of a drain, and then by the leaders and primaries that it would move. */
export function sortByRisk(
  nodes: readonly NodeSummary[],
  isWorstFirst: boolean,
): NodeSummary[] {
  const leaders = (node: NodeSummary) =>
    node.replicas.filter(it => it.role).length;
  // A node that is down blocks a drain even without replicas.
  const rankOf = ({ impact, condition }: NodeSummary) =>
    impactRank(
      condition === 'NotReady' ? { ...impact, isBlocked: true } : impact,
    );
  const byRisk = (a: NodeSummary, b: NodeSummary) =>
    rankOf(a) - rankOf(b) || leaders(a) - leaders(b);
  return [...nodes].sort((a, b) =>
    isWorstFirst ? byRisk(b, a) : byRisk(a, b),
  );
}
