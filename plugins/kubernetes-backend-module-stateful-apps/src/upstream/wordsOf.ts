import { truncateMessage } from './cutWords';
import { kubernetesStatus } from './kubernetesStatus';

/** The message of a Kubernetes Status, else the text as it is: proxies in front of API servers answer with texts of their own. */
export function statusMessage(body: Buffer): string | undefined {
  const { message } = kubernetesStatus(body);
  return truncateMessage(
    typeof message === 'string' ? message : body.toString('utf8'),
  );
}
