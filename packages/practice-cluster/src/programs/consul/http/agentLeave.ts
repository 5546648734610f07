import { Exchange } from './Exchange';

/**
 * `PUT /v1/agent/leave`: responds once the agent has left; the agent then
 * exits.
 */
export function agentLeave(exchange: Exchange): void {
  const { nodeName } = exchange.agent.config;
  if (!exchange.mayOrRefuse('agent:write', nodeName)) return;
  exchange.agent.leave(() => exchange.answer(200, '', {}));
}
