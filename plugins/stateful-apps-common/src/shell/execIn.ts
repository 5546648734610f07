import { StatefulSetFacts } from '../model';
import { quote } from '../lib/shell';

/**
 * The line that runs something in the container of a server.
 *
 * @param pod - a name that the API server validated, or a shell variable.
 * @param command - as a shell reads it.
 * @param input - whether it reads standard input.
 * @internal
 */
export function execCommand(
  { namespace = '', app }: StatefulSetFacts,
  pod: string,
  command: string,
  input = false,
): string {
  const container = app.endpoint?.container;
  return [
    `kubectl -n ${quote(namespace)} exec${input ? ' -i' : ''} ${pod}`,
    ...(container ? [`-c ${quote(container)}`] : []),
    `-- ${command}`,
  ].join(' ');
}
