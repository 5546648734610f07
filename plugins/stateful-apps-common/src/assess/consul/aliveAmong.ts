import { ConsulProbe } from '../../model';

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
