import { matchesNodeName } from '../consul/isNamedAs';
import { RosterEntry } from '../consul/RosterEntry';
import { IdentityCase } from '../checks/identity/IdentityCheck';

/** The server that an identity had before, where that one runs on without its pod. @internal */
export function formerServer({
  slot,
  consul,
}: IdentityCase): RosterEntry | undefined {
  return [...(consul?.serverStatuses ?? [])].find(
    ([entry, fate]) =>
      fate === 'alive' && !entry.slot && matchesNodeName(entry.name, slot.name),
  )?.[0];
}
