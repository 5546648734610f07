import { AppVerdict } from '../common';
import { AssessContext } from './context';
import { assessMembers } from './members/assessMembers';
import { problemsWith } from './members/memberData';
import { assessPatroni } from './replication/patroni';
import { isOpaque } from './workload';

/** Whether the replicas report on themselves, or only Kubernetes reports on some or all of their data. */
export function whatIsChecked(context: AssessContext): 'pods' | 'members' {
  if (isOpaque(context.set)) return assessPatroni(context) ? 'members' : 'pods';
  const unchecked = problemsWith(assessMembers(context), 'unchecked');
  return unchecked.length > 0 ? 'pods' : 'members';
}

/** The phrase that replaces "is healthy" for an app that is not queried. `undefined` for any other status. */
export function describePodsOnly({
  state,
  reason,
  checked,
}: AppVerdict): string | undefined {
  if (state !== 'healthy' || checked !== 'pods') return undefined;
  return reason === 'ScaledToZero' ? 'is stopped' : 'has the status Pods ready';
}
