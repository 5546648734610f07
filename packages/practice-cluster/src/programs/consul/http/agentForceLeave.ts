import { Exchange } from './Exchange';

/**
 * `PUT /v1/agent/force-leave/NAME`: a failed member counts as left; a live
 * member refutes it.
 */
export function agentForceLeave(exchange: Exchange): void {
  if (!exchange.mayOrRefuse('operator:write')) return;
  const { gossip } = exchange.agent;
  const name = exchange.path.slice('/v1/agent/force-leave/'.length);
  if (!gossip.member(name)) {
    exchange.text(500, `agent: No node found with name '${name}'`);
    return;
  }
  gossip.removeFailed(name);
  exchange.answer(200, '', {});
}
