import { execCommand } from '../../../shell/execIn';
import { OperationCase } from '../SmallCase';

/** The line that has one of Consul's servers tell what all of them know. @internal */
export function listServersCommand(
  { servers, context: { set } }: OperationCase,
  command: string,
): string {
  const first = servers[0]?.name ?? `${set.name}-${set.startOrdinal}`;
  return execCommand(set, first, command);
}
