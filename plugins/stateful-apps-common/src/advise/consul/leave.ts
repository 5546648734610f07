import { evidence } from '../../assess/checks/check';
import { LEAVE_SECONDS, leaveFailureReason } from '../../assess/consul/leave';
import { AdviceCheck } from '../AdviceCheck';
import {
  leaveOnTerminate,
  patchFields,
  patchTemplate,
  removeField,
} from '../patch';
import { describeRolloutEffect, isReplicated } from '../replicaHelpers';

/** How long a server is to have to leave: what Kubernetes and Consul's own chart give. @internal */
const GRACE_SECONDS = 30;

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
