import { evidence } from '../../assess/checks/check';
import { LEAVE_SECONDS } from '../../assess/consul/LEAVE_SECONDS';
import { AdviceCheck } from '../AdviceCheck';
import { describeRolloutEffect } from '../replicaHelpers';
import { GRACE_SECONDS } from '../GRACE_SECONDS';
import { patchTemplate } from '../patch/patchSet';

/** A grace period that ends before the leave does. @internal */
export const leaveCutShort: AdviceCheck = {
  reason: 'LeaveCutShort',
  check(subject) {
    const { consul, set, name } = subject;
    if (!consul || (!consul.preStop && !consul.leavesOnTerminate)) {
      return undefined;
    }
    const grace = set.terminationGracePeriodSeconds;
    if (grace > LEAVE_SECONDS) return undefined;
    return {
      severity: 'medium',
      sentence: `A pod has ${grace} s to end, and leaving takes Consul up to ${LEAVE_SECONDS} s.`,
      risk: 'The server is killed in the middle of leaving. It may still be in raft, where it counts as lost until it is removed.',
      remedy: `Give it ${GRACE_SECONDS} s. A pod that has left ends sooner. ${describeRolloutEffect(
        set,
      )}`,
      evidence: [
        evidence(
          name,
          'spec.template.spec.terminationGracePeriodSeconds',
          grace,
        ),
        consul.preStop
          ? evidence(
              name,
              `spec.template.spec.containers[${consul.container}].lifecycle.preStop`,
              'consul leave',
            )
          : evidence(name, 'leave_on_terminate', 'true'),
      ],
      patch: patchTemplate(subject, {
        terminationGracePeriodSeconds: GRACE_SECONDS,
      }),
    };
  },
};
