import { assessConsul } from '../assess/consul/assessConsul';
import {
  expectedVoters,
  outsideServers,
} from '../assess/consul/outsideServers';
import { AssessContext } from '../assess/context/AssessContext';
import { createContext } from '../assess/context/createContext';
import { AppInputs } from '../model';
import { AdviceCase } from './AdviceCase';
import { findSource } from './source';

/** The common case, which saves a second assessment each time that advice is counted. */
function isSelfContained({ inputs, slots }: AssessContext): boolean {
  const voters = inputs.raft?.servers;
  return (
    voters?.every(({ node }) => slots.some(it => it.name === node)) ?? false
  );
}

/** @internal */
export function createAdviceCase(inputs: AppInputs): AdviceCase {
  const context = createContext(inputs);
  const { set } = context;
  const found = findSource(set);
  const outside =
    set.app.kind === 'consul' && !isSelfContained(context)
      ? outsideServers(context, assessConsul(context))
      : [];
  return {
    context,
    set,
    outside,
    voters: expectedVoters(context, outside),
    kind: set.app.kind,
    ...(set.app.consul && { consul: set.app.consul }),
    ...(found && { source: found.source }),
    object: {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      namespace: set.namespace,
      name: set.name,
    },
    name: `StatefulSet/${set.name}`,
  };
}
