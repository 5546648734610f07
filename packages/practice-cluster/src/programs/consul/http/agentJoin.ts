import { Exchange } from './Exchange';

/** `PUT /v1/agent/join/ADDRESS[:PORT]`: exchanges gossip state with that agent. */
export function agentJoin(exchange: Exchange): void {
  if (!exchange.mayOrRefuse('agent:write')) return;
  const given = exchange.path.slice('/v1/agent/join/'.length);
  const [address] = given.split(/:|%3A/);
  const failure = exchange.agent.gossip.join(address);
  if (failure) exchange.text(500, `Failed to join ${address}: ${failure}`);
  else exchange.answer(200, '', {});
}
