import { shellCommand } from '../../lib/shell';
import { AppRef, ConsulOptions } from '../../model';

/** A step that a client's owner takes once. */
interface AccessStep {
  purpose: string;
  command: string;
}

const CA_PATH = String.raw`jsonpath={.data.ca\.crt}`;
const RULES = 'key_prefix "my-client/" { policy = "write" }';

/**
 * How a client gets the CA and a token of its own. The server's container has
 * the management token, so no command handles it, and none prints a secret.
 */
export function clientAccessSteps(
  { namespace, name }: Pick<AppRef, 'namespace' | 'name'>,
  { tls, acls }: Pick<ConsulOptions, 'tls' | 'acls'>,
): AccessStep[] {
  const kubectl = shellCommand`kubectl -n ${namespace}`;
  const acl = `${kubectl} ${shellCommand`exec ${`${name}-0`} -c consul -- consul acl`}`;
  const steps: AccessStep[] = [];
  if (tls)
    steps.push({
      purpose: 'Save the CA certificate, for CONSUL_CACERT',
      command: `${kubectl} ${shellCommand`get secret ${`${name}-tls`} -o ${CA_PATH} | base64 -d > ${`${name}-ca.crt`}`}`,
    });
  if (acls)
    steps.push(
      {
        purpose: 'Create a policy, with the name and rules of your client',
        command: `${acl} ${shellCommand`policy create -name my-client -rules ${RULES}`}`,
      },
      {
        purpose: 'Save a new token, for CONSUL_HTTP_TOKEN_FILE',
        command: `(umask 077; ${acl} token create -policy-name my-client | sed -n 's/^SecretID: *//p' > my-client.token)`,
      },
    );
  return steps;
}

/** The steps as a shell script, which is empty if a client needs nothing. */
export function clientAccessScript(
  ...app: Parameters<typeof clientAccessSteps>
): string {
  return clientAccessSteps(...app)
    .map(({ purpose, command }) => `# ${purpose}\n${command}`)
    .join('\n');
}
