import { AppInputs, ClientAgent, RepairStep } from '../../../../common';
import { RepairFacts } from '../../../facts/RepairFacts';
import { consulCli, execWithToken } from '../../shared/consulCommands';

/** Member addresses come from gossip, and end up in commands. */
const IP_ADDRESS = /^(\d{1,3}(\.\d{1,3}){3}|[\da-f.]*:[\da-f:.]+)$/;

/** Gossip spreads from a few agents to all, so the printed command stays short. */
const MAX_PRINTED = 20;

/** The client agents that any server sees alive, by name. */
export function clientAgentsOf({ probes }: AppInputs): ClientAgent[] {
  const agents = new Map<string, ClientAgent>();
  for (const probe of probes.values()) {
    const members = probe.kind === 'consul' ? (probe.members ?? []) : [];
    for (const { name, address: ip, port, role, status } of members) {
      if (role !== 'client' || status !== 'alive') continue;
      if (ip.length > 45 || !IP_ADDRESS.test(ip) || port < 1) continue;
      const address = ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`;
      agents.set(name, { name, address });
    }
  }
  return [...agents.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/**
 * Client agents use `retry_join` only at startup. Once every server has a new
 * address, a server has to join them.
 */
export function reconnectClientsStep(
  facts: Pick<RepairFacts, 'context'>,
  pod: string,
  agents: ClientAgent[],
): RepairStep[] {
  if (agents.length === 0) return [];
  const consul = consulCli(facts.context.set);
  const addresses = agents
    .slice(0, MAX_PRINTED)
    .map(({ address }) => (address.includes('[') ? `"${address}"` : address));
  const count =
    agents.length === 1 ? '1 client agent' : `${agents.length} client agents`;
  return [
    {
      sentence: `Reconnect ${count} to the new servers.`,
      commands: [
        execWithToken(facts, pod, `${consul} join ${addresses.join(' ')}`),
        execWithToken(facts, pod, `${consul} members`),
      ],
      expects:
        'Every client agent is listed as alive, and registers its services again within about a minute. Restart any agent that does not.',
      action: { type: 'reconnect-clients', pod, agents },
    },
  ];
}
