import { AssessContext } from '../context/AssessContext';
import { IdentitySlot } from '../context/IdentitySlot';
import { formerIdentity } from './formerServers';
import { LeftoverData, leftoverData } from './leftData';
import { RosterEntry } from './RosterEntry';

/** Data of a lost server, with the identity that it was of. @internal */
export interface LeftoverMember extends LeftoverData {
  slot: IdentitySlot;
}

/** What lost servers have left behind that they do not start on by themselves. @internal */
export function findLeftoverMembers(
  context: AssessContext,
  servers: readonly RosterEntry[],
): LeftoverMember[] {
  return servers.flatMap(server => {
    const slot = formerIdentity(context, server);
    const data = slot && leftoverData(context, slot, server.nodeId);
    return data ? [{ ...data, slot }] : [];
  });
}
