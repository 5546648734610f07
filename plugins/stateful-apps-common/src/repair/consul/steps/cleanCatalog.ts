import { quote, serverPath } from '../../../lib/shell';
import { RepairStep } from '../../../model';
import { usesAcls } from '../aclPermissions';
import { RepairFacts } from '../facts/RepairFacts';

/**
 * Every server that may be in the catalog and runs no more, by raft's id, with
 * its name there.
 *
 * @param endAll - whether those that run now end as well.
 */
function formerServers(
  { context: { inputs }, consul, lost }: RepairFacts,
  endAll: boolean,
): Map<string, string> {
  const servers = new Map(
    lost.flatMap(({ nodeId, name }) => (nodeId ? [[nodeId, name]] : [])),
  );
  for (const { nodeId, node } of inputs.raft?.servers ?? []) {
    if (node !== '(unknown)') servers.set(nodeId, node);
  }
  for (const { probe, slot } of consul.views) {
    if (!probe.nodeId) continue;
    if (endAll) servers.set(probe.nodeId, probe.nodeName ?? slot.name);
    else servers.delete(probe.nodeId);
  }
  return servers;
}

/**
 * The servers of before stand in the catalog, and keep their names
 * from their successors. Consul deletes nodes by name: only together with a
 * look at the id is it certain that a successor is never meant.
 *
 * @internal
 */
export function cleanCatalogStep(
  facts: RepairFacts,
  pod: string,
  endAll: boolean,
): RepairStep {
  const servers = formerServers(facts, endAll);
  const { set, inputs } = facts.context;
  const path = quote(serverPath(set, pod, 'txn'));
  // The API server's proxy passes on no token.
  const isOpen = !usesAcls(inputs);
  return {
    sentence: `Deregister the former servers from the catalog${
      isOpen ? '' : ', with a token that has node:write'
    }. Running servers register themselves again.`,
    commands: [...(isOpen ? servers : [])].map(([ID, Node]) => {
      const body = quote(
        JSON.stringify([
          { Node: { Verb: 'get', Node: { ID, Node } } },
          { Node: { Verb: 'delete', Node: { Node } } },
        ]),
      );
      return `printf '%s' ${body} | kubectl replace --raw ${path} -f - || echo ${quote(
        `${Node} is not in the catalog with this id`,
      )}`;
    }),
    expects:
      'Each former server is deregistered, or was already. Within a minute, the consul service lists the current addresses.',
    action: { type: 'mend-catalog', pod, nodeIds: [...servers.keys()] },
  };
}
