import { Exchange } from './Exchange';
import { memberJson } from './memberJson';

/** `GET /v1/agent/members`: this agent's own view. */
export function agentMembers(exchange: Exchange): void {
  const { access, agent } = exchange;
  if (access.kind === 'refused') {
    exchange.text(403, access.why);
    return;
  }
  // A token that may read no node gets an empty list, not a refusal.
  const members = access.kind === 'all' ? agent.gossip.members() : [];
  exchange.json(members.map(memberJson));
}
