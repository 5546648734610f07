import { AppInputs, ConsulProbe } from '../../common';

/** Changes only the Consul node names. */
export function renameNodes(
  inputs: AppInputs,
  rename: (name: string) => string,
): AppInputs {
  for (const probe of inputs.probes.values()) {
    const { members, raftServers, nodeName } = probe as ConsulProbe;
    if (nodeName) (probe as ConsulProbe).nodeName = rename(nodeName);
    for (const member of members ?? []) member.name = rename(member.name);
    for (const server of raftServers ?? []) server.node = rename(server.node);
  }
  return inputs;
}
