import { ConsulProbe, StatefulSetFacts } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { formerIdentity } from './formerServers';
import { LeftoverData, leftoverData } from './leftData';
import { RosterEntry } from './RosterEntry';
import { missingAccess } from './serverView';

const WHY = {
  token: 'ACLs are enabled and the hook has no token',
  httpsAddress:
    'Consul listens on HTTPS only and the hook has no HTTPS address',
};

/**
 * The known reasons why `consul leave` in the preStop hook is denied or cannot
 * connect.
 */
export function leaveFailureReasons(set: StatefulSetFacts): string[] {
  const { preStop } = set.app.consul ?? {};
  return missingAccess(set, preStop).map(what => WHY[what]);
}

/** A lost server's data, with its replica. */
export interface LeftoverMember extends LeftoverData {
  slot: IdentitySlot;
}

/**
 * Data of lost servers that their replicas will not start with automatically.
 */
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

/**
 * The first of these servers that is alive, by its own response or by gossip.
 */
export function firstAliveServer(
  nodeIds: ReadonlySet<string>,
  { nodeId, members = [] }: ConsulProbe,
): string | undefined {
  const alive = members.filter(({ status }) => status === 'alive');
  return [nodeId, ...alive.map(it => it.nodeId)].find(
    id => id && nodeIds.has(id),
  );
}
