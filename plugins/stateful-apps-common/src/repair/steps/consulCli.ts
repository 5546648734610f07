import { StatefulSetFacts } from '../../model';
import { execCommand } from '../../shell/execIn';
import { quote } from '../../lib/shell';
import { RepairFacts } from '../facts/RepairFacts';
import { usesAcls } from '../facts/usesAcls';

/** The `consul` CLI, pointed at the API on loopback unless that has the default address. @internal */
export function consulCli({ app }: StatefulSetFacts): string {
  const { scheme = 'http', port = 8500 } = app.endpoint ?? {};
  if (scheme === 'http' && port === 8500) return 'consul';
  const verify = scheme === 'https' ? ' CONSUL_HTTP_SSL_VERIFY=false' : '';
  return `env CONSUL_HTTP_ADDR=${scheme}://127.0.0.1:${port}${verify} consul`;
}

/**
 * The line that runs a script in a server's container. With ACLs it passes the
 * operator's `CONSUL_HTTP_TOKEN` on stdin, where no process list shows it.
 *
 * @param file - a local file that the script reads from stdin.
 * @internal
 */
export function execWithToken(
  { context: { set, inputs } }: Pick<RepairFacts, 'context'>,
  pod: string,
  script: string,
  file?: string,
): string {
  if (!usesAcls(inputs)) {
    const line = execCommand(set, pod, `sh -c ${quote(script)}`, Boolean(file));
    return file ? `${line} < ${file}` : line;
  }
  const token = 'echo "$CONSUL_HTTP_TOKEN"';
  const input = file ? `{ ${token}; cat ${file}; }` : token;
  const reading = `read -r CONSUL_HTTP_TOKEN; export CONSUL_HTTP_TOKEN; ${script}`;
  return `${input} | ${execCommand(set, pod, `sh -c ${quote(reading)}`, true)}`;
}
