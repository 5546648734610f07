import { evidence } from '../../assess/checks/check';
import { leaveFailureReason } from '../../assess/consul/whyLeaveFails';
import { AdviceCheck } from '../AdviceCheck';
import { describeRolloutEffect } from '../replicaHelpers';
import { leaveOnTerminate, removeField } from '../patch';
import { patchFields } from '../patch/patchSet';

/** `consul leave` in the preStop hook that is refused, or that asks where nobody listens. @internal */
export const leaveCannotWork: AdviceCheck = {
  reason: 'LeaveCannotWork',
  check(subject) {
    const { consul, set, name } = subject;
    if (!consul?.preStop || consul.leavesOnTerminate) return undefined;
    const { token, httpsAddress } = consul.preStop;
    const isHttps = set.app.endpoint?.scheme === 'https';
    const why = leaveFailureReason(set);
    if (why.length === 0) {
      if (token === 'no' && consul.acl === undefined) {
        return {
          notChecked: `Not known whether consul leave needs a token: ${consul.unread.join(
            ', ',
          )} may switch access control on and is not read.`,
        };
      }
      return undefined;
    }
    const operations = leaveOnTerminate(consul);
    const field = `spec.template.spec.containers[${consul.container}]`;
    return {
      severity: 'medium',
      sentence: `The preStop hook runs consul leave, which fails: ${why.join(
        ', and ',
      )}.`,
      risk: 'Servers end without leaving, and quietly: the others take each for failed, and the pod that follows is not let in before its name is free, for half a minute and more.',
      remedy: `Have Consul leave by itself when it is ended (leave_on_terminate), which needs neither a token nor an address, and take the hook away. ${describeRolloutEffect(
        set,
      )}`,
      evidence: [
        evidence(name, `${field}.lifecycle.preStop`, 'consul leave'),
        ...(consul.acl
          ? [
              evidence(name, 'acl', 'enabled'),
              evidence(
                name,
                `${field}.env`,
                token === 'no' ? 'no CONSUL_HTTP_TOKEN' : 'has a token',
              ),
            ]
          : []),
        ...(isHttps
          ? [
              evidence(name, 'scheme', 'https'),
              evidence(
                name,
                `${field}.env`,
                httpsAddress === 'no'
                  ? 'no CONSUL_HTTP_ADDR with https'
                  : 'has an address',
              ),
            ]
          : []),
      ],
      ...(operations.length > 0 && {
        patch: patchFields(subject, [
          ...operations,
          removeField(consul, 'lifecycle/preStop'),
        ]),
      }),
    };
  },
};
