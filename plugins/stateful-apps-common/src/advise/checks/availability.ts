import { evidence } from '../../assess/checks/check';
import { separationOf } from '../../assess/placement';
import { sharedNodes } from '../../assess/places/sharedNodes';
import { AdviceCase } from '../AdviceCase';
import { AdviceCheck, PatchPlan } from '../AdviceCheck';
import { describeRolloutEffect } from '../replicaHelpers';
import { isReplicated } from '../isReplicated';
import { patchFields, patchTemplate } from '../patch/patchSet';

const HOST = 'kubernetes.io/hostname';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

/** A patch replaces the list of terms as a whole; where there are terms about other pods, one is added. */
function patchOf(subject: AdviceCase, requiredTerms: number): PatchPlan {
  const { matchLabels, matchExpressions } = subject.set;
  const term = {
    labelSelector: {
      matchLabels: { ...matchLabels },
      ...(matchExpressions && { matchExpressions }),
    },
    topologyKey: HOST,
  };
  return requiredTerms > 0
    ? patchFields(subject, [
        {
          op: 'add',
          path: `/spec/template/spec/affinity/podAntiAffinity/${REQUIRED}/-`,
          value: term,
        },
      ])
    : patchTemplate(subject, {
        affinity: { podAntiAffinity: { [REQUIRED]: [term] } },
      });
}

/** Pods that may be on one node, and are lost with it together. @internal */
export const notKeptApart: AdviceCheck = {
  reason: 'NotKeptApart',
  check(subject) {
    if (!isReplicated(subject)) return undefined;
    const { context, set, kind, name } = subject;
    const { separation } = set;
    if (!separation) {
      return { notChecked: 'Not known what keeps the pods apart.' };
    }
    const rule = separationOf(context);
    if (rule?.holds === 'yes') return undefined;
    if (rule?.holds === 'unknown') {
      return {
        notChecked: `Not known whether pods share a ${rule.topologyKey}.`,
      };
    }
    const why = rule?.required ? 'fewer places than pods' : 'not required';
    return {
      severity: kind === 'consul' ? 'high' : 'medium',
      sentence: rule
        ? `Pods are kept on different nodes only where that is possible (${rule.by}, ${why}).`
        : 'Nothing keeps the pods on different nodes.',
      risk:
        kind === 'consul'
          ? 'The loss or the drain of one node may take several servers at once, and with them the quorum.'
          : 'The loss or the drain of one node may take several identities at once.',
      remedy: `Require different nodes. It takes at least ${
        set.replicas
      } nodes that the pods may run on; a pod that finds none waits. ${describeRolloutEffect(
        set,
      )}`,
      evidence: [
        evidence(
          name,
          `spec.template.spec.${
            rule?.by === 'topologySpreadConstraints'
              ? rule.by
              : 'affinity.podAntiAffinity'
          }`,
          rule ? `${why}, by ${rule.topologyKey}` : 'nothing about these pods',
        ),
        ...sharedNodes(context.slots).map(([node, pods]) =>
          evidence(`Node/${node}`, 'pods', pods.join(', ')),
        ),
      ],
      patch: patchOf(subject, separation.requiredTerms),
    };
  },
};
