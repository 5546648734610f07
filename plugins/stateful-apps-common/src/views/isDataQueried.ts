import { AppView } from '../model';

/**
 * Whether the replicas are asked for their data. Only then does a replica
 * without an answer deserve a warning of its own.
 */
export function isDataQueried({
  kind,
  verdict,
  identities,
  probingOff,
}: AppView): boolean {
  if (identities.some(it => it.data)) return true;
  if (kind === 'web' || verdict.checked === 'pods' || probingOff) return false;
  // A healthy member without data shows that its provider reports no log position.
  return kind === 'consul' || identities.every(it => it.state !== 'healthy');
}
