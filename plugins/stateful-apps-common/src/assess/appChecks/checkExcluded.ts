import { evidence } from '../checks/check';
import { operatorStep } from '../checks/personStep';
import { firstAliveServer } from '../consul/aliveAmong';
import { AppCheck } from './AppCheck';

/** Raft takes a server for one of its own whose log has grown apart from the others', and tells of no error. @internal */
export const checkExcluded: AppCheck = {
  modes: ['ExcludedReturned'],
  check({ context, consul }) {
    const leftOut = new Set(context.inputs.leftOut);
    for (const { slot, probe } of consul?.views ?? []) {
      const nodeId = firstAliveServer(leftOut, probe);
      if (!nodeId) continue;
      const { name = nodeId, address } =
        probe.members?.find(it => it.nodeId === nodeId) ?? {};
      return {
        state: 'needs-person',
        reason: 'ExcludedReturned',
        sentence: `A repair has left out a server that is there again, as ${name}: two histories may be growing under the same numbers.`,
        next: operatorStep(
          `End it at once${
            address ? ` at ${address}` : ''
          }, and delete all its data with the file node-id. Then compare the keys of all servers.`,
        ),
        evidence: [
          evidence(
            `Consul/${slot.name}`,
            '/v1/agent/members',
            `node ${nodeId}, alive`,
            probe.at,
          ),
        ],
      };
    }
    return undefined;
  },
};
