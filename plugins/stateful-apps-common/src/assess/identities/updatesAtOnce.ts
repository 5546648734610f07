import { StatefulSetFacts } from '../../model';

/** The pods that a rolling update replaces together. The controller rounds a percentage down. @internal */
export function updatesAtOnce({
  maxUnavailable = '1',
  replicas,
}: StatefulSetFacts): number {
  const value = parseInt(maxUnavailable, 10) || 1;
  const pods = maxUnavailable.endsWith('%')
    ? Math.floor((replicas * value) / 100)
    : value;
  return Math.max(Math.min(pods, replicas), 1);
}
