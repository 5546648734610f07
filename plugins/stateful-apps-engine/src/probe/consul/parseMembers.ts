import {
  asIdentifier,
  asInteger,
  asRecord,
  asText,
  ConsulMemberFacts,
  ConsulProbe,
  parseBuild,
} from '../../common';

const MEMBERS = 1000;
/** Indexed by Serf's status code. */
const STATUSES = ['none', 'alive', 'leaving', 'left', 'failed'] as const;

function parseMember(value: unknown): ConsulMemberFacts | undefined {
  const member = asRecord(value);
  const name = asText(member?.Name, 256);
  const address = asText(member?.Addr, 256);
  if (!member || !name || !address) return undefined;
  const tags = asRecord(member.Tags);
  const facts: ConsulMemberFacts = {
    name,
    address,
    port: asInteger(member.Port) ?? 0,
    status: STATUSES[asInteger(member.Status) ?? 0] ?? 'none',
    role: tags?.role === 'consul' ? 'server' : 'client',
  };
  const nodeId = asIdentifier(tags?.id);
  if (nodeId) facts.nodeId = nodeId;
  const build = parseBuild(tags?.build);
  if (build) facts.build = build;
  const datacenter = asIdentifier(tags?.dc);
  if (datacenter) facts.datacenter = datacenter;
  return facts;
}

/**
 * `agent/members`, cut to 1000 entries. Only clients are dropped, because a
 * server that is missing from the list counts as gone.
 */
export function parseMembers(
  value: unknown,
): Pick<ConsulProbe, 'members' | 'omittedClients'> | undefined {
  if (!Array.isArray(value)) return undefined;
  const members = value.flatMap(item => parseMember(item) ?? []);
  if (members.length <= MEMBERS) return { members };
  const servers = members.filter(({ role }) => role === 'server');
  if (servers.length > MEMBERS) return undefined;
  // Consul lists members in random order; sorting keeps the same ones each time.
  const clients = members
    .filter(({ role }) => role === 'client')
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .slice(0, MEMBERS - servers.length);
  return {
    members: [...servers, ...clients],
    omittedClients: members.length - MEMBERS,
  };
}
