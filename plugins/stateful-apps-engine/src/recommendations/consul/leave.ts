import { LEAVE_SECONDS } from '../../common';
import { leaveFailureReasons } from '../../status/consul/leave';
import { evidence } from '../../status/evidence';
import { AdviceCheck } from '../AdviceCheck';
import {
  leaveOnTerminate,
  patchFields,
  patchTemplate,
  removeField,
} from '../patch';
import { describeRolloutEffect, isReplicated } from '../replicaHelpers';

/**
 * The recommended grace period: the default of Kubernetes and of Consul's Helm
 * chart.
 */
const GRACE_SECONDS = 30;

/**
 * Servers shut down without leaving the cluster.
 * Source: hashicorp/consul `agent/config/default.go`.
 */
export const doesNotLeave: AdviceCheck = {
  reason: 'DoesNotLeave',
  check(subject) {
    const { consul, set, name } = subject;
    if (!consul || !isReplicated(subject)) return undefined;
    if (consul.preStop || consul.leavesOnTerminate) return undefined;
    if (consul.unread.length > 0) {
      return {
        notChecked:
          'Unknown whether servers leave gracefully: leave_on_terminate may be set in configuration that the plugin does not read.',
      };
    }
    const operations = leaveOnTerminate(consul);
    const isShort = set.terminationGracePeriodSeconds <= LEAVE_SECONDS;
    return {
      severity: 'low',
      sentence:
        'Servers shut down without leaving the cluster: no preStop hook runs consul leave, and leave_on_terminate is off.',
      risk: 'The other servers treat each shutdown as a failure. An empty replacement cannot join until its node name is free, so it becomes a voter after a minute or more instead of half a minute.',
      remedy: `Set leave_on_terminate, so that Consul leaves on shutdown${
        isShort ? `, and raise the grace period to ${GRACE_SECONDS} s` : ''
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

/**
 * `consul leave` in the preStop hook lacks a token or connects to the wrong
 * address.
 * Source: hashicorp/consul `agent/agent_endpoint.go`.
 */
export const leaveCannotWork: AdviceCheck = {
  reason: 'LeaveCannotWork',
  check(subject) {
    const { consul, set, name } = subject;
    if (!consul?.preStop || consul.leavesOnTerminate) return undefined;
    const { token, httpsAddress } = consul.preStop;
    const isHttps = set.app.endpoint?.scheme === 'https';
    const why = leaveFailureReasons(set);
    if (why.length === 0) {
      if (token === 'no' && consul.acl === undefined) {
        return {
          notChecked:
            'Unknown whether consul leave needs a token: ACLs may be enabled in configuration that the plugin does not read.',
        };
      }
      return undefined;
    }
    const operations = leaveOnTerminate(consul);
    const field = `spec.template.spec.containers[${consul.container}]`;
    return {
      severity: 'medium',
      sentence: `The preStop hook runs consul leave, which fails: ${why.join(', and ')}.`,
      risk: 'Servers silently fail to leave, and the others treat each shutdown as a failure. The replacement cannot join until its node name is free, which takes half a minute or more.',
      remedy: `Set leave_on_terminate, which needs no token or address, and remove the hook. ${describeRolloutEffect(set)}`,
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

/**
 * The grace period can expire before the server has left.
 * Source: hashicorp/consul `leave_drain_time` and `raftRemoveGracePeriod`.
 */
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
      sentence: `The termination grace period is ${grace} s, but Consul takes up to ${LEAVE_SECONDS} s to leave.`,
      risk: 'The server is killed while it leaves. It may remain a Raft peer and count as failed until it is removed.',
      remedy: `Set terminationGracePeriodSeconds to ${GRACE_SECONDS}. A pod stops sooner once its server has left. ${describeRolloutEffect(set)}`,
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
