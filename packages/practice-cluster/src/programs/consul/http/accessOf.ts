import { LocalAgent } from '../LocalAgent';
import { Access } from './Access';

/**
 * What a token allows. ACLs restrict nothing here unless the default policy is
 * `deny`.
 */
export function accessOf(agent: LocalAgent, token: string): Access {
  const { enabled, deny } = agent.config.acl;
  if (!enabled) return { kind: 'all' };
  const tokens = agent.server()?.raft?.data.managementTokens;
  if (tokens?.has(token)) return { kind: 'all' };
  if (token === '') return { kind: deny ? 'anonymous' : 'all' };
  const bootstrapped = tokens !== undefined && tokens.size > 0;
  return {
    kind: 'refused',
    why: bootstrapped
      ? 'ACL not found'
      : 'ACL system must be bootstrapped before making any requests that require authorization: ACL not found',
  };
}
