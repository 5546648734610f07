import { mayRunReplica } from '../../../forecast/placement';
import { AssessContext } from '../../../status/context';
import { isLive } from '../../../status/contextQueries';
import { placeOf } from '../../../status/placement/placement';

const HOSTNAME = 'kubernetes.io/hostname';

/**
 * Says how many nodes to add if required anti-affinity leaves servers without
 * one. Nodes can be too full as well, so the count is a minimum.
 */
export function describeMissingNodes(
  context: AssessContext,
): string | undefined {
  const { set, slots, inputs } = context;
  if (!isLive(context, 'nodes')) return undefined;
  const usable = inputs.nodes.filter(
    node =>
      node.ready === 'True' &&
      (slots.some(it => it.pod?.nodeName === node.name) ||
        (!node.unschedulable && mayRunReplica(context, node))),
  );
  const [worst] = (set.separation?.rules ?? [])
    .filter(it => it.by === 'podAntiAffinity' && it.required && !it.isUnmodeled)
    .flatMap(({ topologyKey: key }) => {
      const places = usable.map(node => placeOf(node, key));
      // The rule does not limit a node without the label.
      if (places.includes(undefined)) return [];
      return { key, missing: set.replicas - new Set(places).size };
    })
    .sort((a, b) => b.missing - a.missing);
  if (!worst || worst.missing <= 0) return undefined;
  const { key, missing } = worst;
  const add = `Add ${missing} ${missing === 1 ? 'node' : 'nodes'}`;
  const [where, per] =
    key === HOSTNAME
      ? ['', 'node']
      : [
          `${missing === 1 ? '' : ', each'} with a new value of ${key}`,
          'value',
        ];
  return `${add}${where}: required pod anti-affinity allows one server per ${per}, and only ${set.replicas - missing} of the ${set.replicas} servers can be scheduled.`;
}
