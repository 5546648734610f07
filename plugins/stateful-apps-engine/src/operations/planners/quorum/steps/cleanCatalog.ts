import {
  quote,
  RepairStep,
  serverPath,
  shellCommand,
  StatefulSetFacts,
} from '../../../../common';
import { RepairFacts } from '../../../facts/RepairFacts';
import { usesAcls } from '../../../steps/aclPermissions';
import { curlWithToken } from '../../shared/consulCommands';

/**
 * The names of stopped servers that may still be in the catalog, by Raft ID.
 *
 * @param endAll - Whether the repair also replaces the running servers.
 */
function formerServers(
  { context: { inputs }, consul, lost, survivors }: RepairFacts,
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
  // A survivor whose log is hidden reports no ID.
  if (!endAll) for (const { nodeId } of survivors) servers.delete(nodeId);
  return servers;
}

/** What the `curl` commands require, and what they print. */
function curlSetup({ namespace, app }: StatefulSetFacts, pod: string): string {
  const { scheme = 'http', port = 8500 } = app.endpoint ?? {};
  const forward = shellCommand`kubectl -n ${namespace} port-forward ${pod} ${String(port)}`;
  const ca =
    scheme === 'https'
      ? ", and CURL_CA_BUNDLE with the path of Consul's CA file"
      : '';
  return `To run the commands yourself, keep “${forward}” running. Export CONSUL_HTTP_TOKEN, CONSUL_HTTP_ADDR=${scheme}://localhost:${port}${ca}. Each command prints 200, or 409 if Consul's catalog has no node with that ID.`;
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
  const isOpen = !usesAcls(inputs);
  return {
    sentence: `Deregister the former servers from Consul's catalog${isOpen ? '' : ', with a token that has node:write'}. Running servers register themselves again.`,
    commands: [...servers].map(([ID, Node]) => {
      const body = quote(
        JSON.stringify([
          { Node: { Verb: 'get', Node: { ID, Node } } },
          { Node: { Verb: 'delete', Node: { Node } } },
        ]),
      );
      // Status 409 means that the ID check failed. Any other error, such as a 403, must not pass for that.
      if (!isOpen)
        return `${curlWithToken('txn')} -X PUT -d ${body} -o /dev/null -w '%{http_code}\\n' | grep -E '200|409'`;
      return `printf '%s' ${body} | kubectl replace --raw ${path} -f - || echo ${quote(`${Node} is not in the catalog with this id`)}`;
    }),
    expects: `Each former server is deregistered, or was already. Within a minute, the consul service lists the current addresses.${isOpen ? '' : ` ${curlSetup(set, pod)}`}`,
    action: { type: 'mend-catalog', pod, nodeIds: [...servers.keys()] },
  };
}
