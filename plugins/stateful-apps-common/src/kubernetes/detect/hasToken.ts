import { TemplateContainer } from './templateContainer';

/** Whether env gives Consul's commands in a container a token. @internal */
export function hasToken({ env }: Pick<TemplateContainer, 'env'>): boolean {
  return env.has('CONSUL_HTTP_TOKEN') || env.has('CONSUL_HTTP_TOKEN_FILE');
}
