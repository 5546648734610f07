import { ConsulProbe, StatefulSetFacts } from '../../model';
import { AssessContext, IdentitySlot } from '../context';
import { formerIdentity } from './formerServers';
import { LeftoverData, leftoverData } from './leftData';
import { RosterEntry } from './roster';
import { missingAccess } from './serverView';

/**
 * The longest that a server takes to leave. Consul drains for 5 s
 * (`leave_drain_time`) and then waits up to 5 s until it is out of raft;
 * measured, the container ends 10 to 12 s after the deletion.
 *
 * @internal
 */
export const LEAVE_SECONDS = 12;

const WHY = {
  token: 'ACLs are enabled and the hook has no token',
  httpsAddress:
    'Consul listens on HTTPS only and the hook has no HTTPS address',
};

/**
 * Why `consul leave` in the preStop hook is refused, or asks where nobody
 * listens; empty where nothing is known against it.
 *
 * @internal
 */
export function leaveFailureReason(set: StatefulSetFacts): string[] {
  const { preStop } = set.app.consul ?? {};
  return missingAccess(set, preStop).map(what => WHY[what]);
}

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

/** The first of these servers that is alive, by its own word or by gossip. @internal */
export function firstAliveServer(
  nodeIds: ReadonlySet<string>,
  { nodeId, members = [] }: ConsulProbe,
): string | undefined {
  const alive = members.filter(({ status }) => status === 'alive');
  return [nodeId, ...alive.map(it => it.nodeId)].find(
    id => id && nodeIds.has(id),
  );
}
