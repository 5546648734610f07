import { AppVerdict, QuorumView } from '../../model';
import { evidence } from '../checks/check';
import { configurationFact } from '../consul/configurationFact';
import { AppCase } from '../checks/app/AppCheck';

function countOf({ leader, voters, aliveVoters, needed }: QuorumView): string {
  return `leader ${leader}, ${aliveVoters} of ${voters} voters alive, ${needed} needed`;
}

function readySentence({ identities, context }: AppCase): string {
  const { replicas } = context.set;
  return replicas === 1
    ? 'Its one identity is ready.'
    : `${identities.length} of ${replicas} identities are ready.`;
}

/** Of an app of kind `other`, nothing shows whether it works. */
function scopeSentence({ context: { set } }: AppCase): string {
  const { kind, candidate } = set.app;
  if (kind !== 'other') return '';
  const scope = ' Only pods and volumes were checked.';
  return candidate?.endpoint
    ? `${scope} Container ${candidate.endpoint.container} looks like Consul, but did not answer as a server on port ${candidate.endpoint.port}.`
    : scope;
}

/** What is left when no check has found anything. @internal */
export function checkHealthy(item: AppCase): AppVerdict {
  const { context, consul, rollout } = item;
  const { name, status } = context.set;
  const details = consul ? consul.quorum.sentence : readySentence(item);
  return {
    state: 'healthy',
    reason: 'Healthy',
    sentence: `Healthy. ${details}${scopeSentence(item)}${
      rollout.sentence ? ` ${rollout.sentence}` : ''
    }`,
    evidence: [
      ...(consul
        ? [configurationFact(context, consul, countOf(consul.quorum))]
        : []),
      evidence(
        `StatefulSet/${name}`,
        'status.readyReplicas',
        status.readyReplicas,
      ),
    ],
  };
}
