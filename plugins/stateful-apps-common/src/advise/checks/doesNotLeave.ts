import { evidence } from '../../assess/checks/check';
import { LEAVE_SECONDS } from '../../assess/consul/LEAVE_SECONDS';
import { AdviceCheck } from '../AdviceCheck';
import { describeRolloutEffect } from '../replicaHelpers';
import { GRACE_SECONDS } from '../GRACE_SECONDS';
import { isReplicated } from '../isReplicated';
import { leaveOnTerminate } from '../patch';
import { patchFields } from '../patch/patchSet';

/** Servers that nothing has leave before they end. @internal */
export const doesNotLeave: AdviceCheck = {
  reason: 'DoesNotLeave',
  check(subject) {
    const { consul, set, name } = subject;
    if (!consul || !isReplicated(subject)) return undefined;
    if (consul.preStop || consul.leavesOnTerminate) return undefined;
    if (consul.unread.length > 0) {
      return {
        notChecked: `Not known whether servers leave before they end: ${consul.unread.join(
          ', ',
        )} may set leave_on_terminate and is not read.`,
      };
    }
    const operations = leaveOnTerminate(consul);
    const isShort = set.terminationGracePeriodSeconds <= LEAVE_SECONDS;
    return {
      severity: 'low',
      sentence:
        'Servers end without leaving: no preStop hook runs consul leave, and leave_on_terminate is off.',
      risk: 'The others take each server that ends for failed. A pod that follows without its data is not let in before its name is free: it votes after a minute or more, in place of half a minute.',
      remedy: `Have Consul leave by itself when it is ended (leave_on_terminate)${
        isShort ? `, and give it ${GRACE_SECONDS} s for it` : ''
      }. ${describeRolloutEffect(set)}`,
      evidence: [
        evidence(
          name,
          `spec.template.spec.containers[${consul.container}].lifecycle.preStop`,
          'no consul leave',
        ),
        evidence(name, 'leave_on_terminate', 'off'),
      ],
      ...(operations.length > 0 && {
        patch: patchFields(subject, [
          ...operations,
          ...(isShort
            ? [
                {
                  op: 'add',
                  path: '/spec/template/spec/terminationGracePeriodSeconds',
                  value: GRACE_SECONDS,
                },
              ]
            : []),
        ]),
      }),
    };
  },
};
