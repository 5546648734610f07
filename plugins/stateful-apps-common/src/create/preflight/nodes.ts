import { placeOf, takesPods } from '../../assess/placement';
import { quote } from '../../lib/shell';
import { NodeFacts, PreflightFinding } from '../../model';
import { PreflightFacts } from './PreflightFacts';

const check = 'nodes';

const NOUNS = new Map([
  ['kubernetes.io/hostname', 'nodes'],
  ['topology.kubernetes.io/zone', 'zones'],
  ['topology.kubernetes.io/region', 'regions'],
]);

function apartFindings(
  nodes: NodeFacts[],
  servers: number,
  antiAffinity: { type: 'required' | 'preferred'; topologyKey: string },
): PreflightFinding {
  const { type, topologyKey } = antiAffinity;
  const noun = NOUNS.get(topologyKey);
  if (!noun) {
    return {
      check,
      level: 'unknown',
      sentence: `Whether there are places enough by the nodes’ label ${topologyKey} is not known, as that label is not kept.`,
      next: `Look for ${servers} values: \`kubectl get nodes -L ${quote(
        topologyKey,
      )}\`.`,
    };
  }
  const placeOfEach = nodes.map(node => placeOf(node, topologyKey));
  const without = placeOfEach.filter(place => place === undefined).length;
  if (without > 0) {
    // The scheduler holds the rule only between nodes that have the label.
    return {
      check,
      level: 'warning',
      sentence: `The label ${topologyKey} is missing on ${without} of ${nodes.length} nodes that take pods: nothing keeps servers apart there.`,
      next: 'Label them, or keep servers apart by `kubernetes.io/hostname`.',
    };
  }
  const places = new Set(placeOfEach);
  const count = `${servers} servers and ${places.size} ${noun} that take pods`;
  if (places.size >= servers) {
    return {
      check,
      level: 'pass',
      sentence: `There are ${count}: no two servers need share one.`,
    };
  }
  return type === 'required'
    ? {
        check,
        level: 'refusal',
        sentence: `There are ${count}, and no two servers may share one: ${
          servers - places.size
        } would stay Pending.`,
        next: `Ask for fewer servers, add ${noun}, or make the anti-affinity preferred.`,
      }
    : {
        check,
        level: 'warning',
        sentence: `There are ${count}: some servers share one, and are lost with it together.`,
        next: `Add ${noun}, or ask for fewer servers.`,
      };
}

/** @internal */
export function nodesFindings({
  request: { options },
  nodes,
}: PreflightFacts): PreflightFinding[] {
  if (!nodes.known) {
    return [
      {
        check,
        level: 'unknown',
        sentence: `Whether there are nodes enough is not known: ${nodes.message}`,
        next: 'Pods that find none stay Pending.',
      },
    ];
  }
  const able = nodes.items.filter(takesPods);
  if (options.kind === 'consul' && options.antiAffinity.type !== 'off') {
    const { type, topologyKey } = options.antiAffinity;
    return [apartFindings(able, options.servers, { type, topologyKey })];
  }
  if (able.length > 0) {
    return [
      {
        check,
        level: 'pass',
        sentence: `There ${
          able.length === 1
            ? 'is 1 node that takes'
            : `are ${able.length} nodes that take`
        } pods; identities may share them.`,
      },
    ];
  }
  return [
    {
      check,
      level: 'refusal',
      sentence: 'There is no node that takes pods: all would stay Pending.',
      next: 'See `kubectl get nodes` for those that are not ready, cordoned or tainted.',
    },
  ];
}
