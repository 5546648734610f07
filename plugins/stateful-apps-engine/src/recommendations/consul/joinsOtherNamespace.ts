import { ArgumentFacts, ConsulTraits } from '../../common';
import { changeArgument } from '../../operations/steps/writes/changeArgument';
import { evidence } from '../../status/evidence';
import { AdviceCheck } from '../AdviceCheck';
import { patchFields } from '../patch';
import { describeRolloutEffect } from '../replicaHelpers';

/** The `retry-join` argument, changed to the StatefulSet's namespace. */
function corrected({ value }: ArgumentFacts, namespace: string): string {
  const words = value.replace(
    /(\s)namespace=(?:"[^"]*"|'[^']*'|\S*)/,
    `$1namespace="${namespace}"`,
  );
  return words === value ? `${value} namespace="${namespace}"` : words;
}

function joinPatch(
  consul: ConsulTraits,
  joins: ConsulTraits['joins'],
  namespace: string,
): object[] {
  if (joins.some(({ argument }) => !argument)) return [];
  return joins.flatMap(({ argument }) =>
    changeArgument(consul, argument!, corrected(argument!, namespace)),
  );
}

/**
 * Servers look for their peers in another namespace.
 * Source: hashicorp/go-discover `provider/k8s/k8s_discover.go`.
 */
export const joinsOtherNamespace: AdviceCheck = {
  reason: 'JoinsOtherNamespace',
  check(subject) {
    const { consul, set, name } = subject;
    const { namespace = '' } = set;
    const joins =
      consul?.joins.filter(join => join.namespace !== namespace) ?? [];
    if (!consul || joins.length === 0) return undefined;
    const others = [...new Set(joins.map(join => join.namespace))].join(', ');
    const changes = joinPatch(consul, joins, namespace);
    return {
      severity: 'high',
      sentence: `The servers run in namespace ${namespace}, but retry-join searches ${others}. Without namespace=, Consul searches default.`,
      risk: 'If the servers can list pods there, they join that namespace’s servers and two clusters merge. Otherwise they find no peers, and no cluster forms after a restart.',
      remedy: `Set the namespace in retry-join to ${namespace}. ${describeRolloutEffect(set)}`,
      evidence: joins.map(({ argument, namespace: found }) =>
        evidence(
          name,
          argument
            ? `spec.template.spec.containers[${consul.container}].${argument.path.replace('/', '.')}`
            : 'retry-join',
          argument?.value ?? `namespace ${found}`,
        ),
      ),
      ...(changes.length > 0 && { patch: patchFields(subject, changes) }),
    };
  },
};
