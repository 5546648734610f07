import { leaveFailureReason } from '../../assess/consul/whyLeaveFails';
import { StatefulSetFacts } from '../../model';
import { Tristate } from './Answer';

/** Within this time a leaving server is out of raft, in seconds. */
const OUT_OF_RAFT = 5;

/** Whether a Consul server leaves the others when its pod is deleted. @internal */
export function leavesGracefully(set: StatefulSetFacts): Tristate {
  const { app, terminationGracePeriodSeconds } = set;
  const { consul, endpoint } = app;
  if (!consul) return 'unknown';
  const { preStop, acl, unread } = consul;
  if (terminationGracePeriodSeconds <= OUT_OF_RAFT) return 'no';
  if (consul.leavesOnTerminate) return 'yes';
  // A configuration that is not read may say leave_on_terminate.
  const otherwise = unread.length > 0 ? 'unknown' : 'no';
  if (!preStop || leaveFailureReason(set).length > 0) return otherwise;
  const needsToken = acl !== false && preStop.token !== 'yes';
  const needsAddress =
    endpoint?.scheme === 'https' && preStop.httpsAddress !== 'yes';
  return needsToken || needsAddress ? 'unknown' : 'yes';
}
