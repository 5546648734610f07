import { NodeFacts } from '../../common';

/**
 * Says that a request exceeds each of these nodes, even an empty one. A node of
 * unknown size may fit.
 *
 * @param wanted - In cores or bytes.
 */
export function describeOversizedRequest(
  resource: 'cpu' | 'memory',
  wanted: number,
  pod: string,
  nodes: readonly NodeFacts[],
): string | undefined {
  const sizes = nodes.map(it => it.allocatable?.[resource] ?? Infinity);
  if (sizes.length === 0 || sizes.some(it => it >= wanted)) return undefined;
  const name = resource === 'cpu' ? 'CPU' : 'memory';
  const show = (amount: number) =>
    resource === 'cpu'
      ? `${Number(amount.toFixed(3))} cores`
      : `${Math.round(amount / 2 ** 20)}Mi`;
  const [request, largest] = [wanted, Math.max(...sizes)].map(show);
  return `${name} request is ${request}, but the largest node that can run ${pod} has ${largest}`;
}
