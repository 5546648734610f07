import { CONSUL_ENDPOINTS } from '../../members/consul/CONSUL_ENDPOINTS';
import { ServerView } from './ServerView.part';

const SELF = CONSUL_ENDPOINTS['consul-agent-self'];

/** Whether a server that answers does not tell us who it is: only `status/*` is told to those who prove nothing. @internal */
export function isHiddenByAcl({ probe }: ServerView): boolean {
  return (
    probe.nodeId === undefined &&
    probe.errors.some(({ endpoint }) => endpoint.endsWith(SELF))
  );
}
