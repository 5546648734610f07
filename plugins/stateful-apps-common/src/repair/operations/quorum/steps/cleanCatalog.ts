import { quote, serverPath } from '../../../../lib/shell';
import { RepairStep } from '../../../../model';
import { RepairFacts } from '../../../facts/RepairFacts';
import { usesAcls } from '../../../steps/aclPermissions';

/**
 * The names of stopped servers that may still be in the catalog, by Raft ID.
 *
 * @param endAll - Whether the repair also replaces the running servers.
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
 * Former servers stay in the catalog and block their replacements' names.
 * Consul deletes nodes by name, so the transaction first checks the ID to make
 * sure that it never deletes a replacement.
 */
export function cleanCatalogStep(
  facts: RepairFacts,
  pod: string,
  endAll: boolean,
): RepairStep {
  const servers = formerServers(facts, endAll);
  const { set, inputs } = facts.context;
  const path = quote(serverPath(set, pod, 'txn'));
  // The API server's proxy does not forward a token.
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
