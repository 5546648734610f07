import { AppVerdict, QuorumView } from '../../../common';
import { whatIsChecked } from '../../checked';
import { configurationFact } from '../../consul/evidence';
import { isLive } from '../../contextQueries';
import { evidence } from '../../evidence';
import { reportFacts } from '../../members/evidence';
import { whyProviderUnused } from '../../observed/optionalProvider';
import { assessPatroni } from '../../replication/patroni';
import { describeReplication } from '../../replication/patroniAdvice';
import { findSizeDrift } from '../../volumes/sizeDrift';
import { AppCase } from '../AppCheck';
import { describeWarnings } from '../members/appChecks';

function countOf({ leader, voters, aliveVoters, needed }: QuorumView): string {
  return `leader ${leader}, ${aliveVoters} of ${voters} voters alive, ${needed} needed`;
}

function readySentence({ identities, context }: AppCase): string {
  const { replicas } = context.set;
  return replicas === 1
    ? 'The only replica is ready.'
    : `${identities.length} of ${replicas} replicas are ready.`;
}

/** For kind `other`, nothing shows whether the app itself works. */
function scopeSentence({ context, members }: AppCase): string {
  const { kind, candidate } = context.set.app;
  if (kind !== 'other' || members) return '';
  const replication = describeReplication(context);
  if (assessPatroni(context)) return ` ${replication}`;
  const scope = isLive(context, 'persistentvolumeclaims')
    ? ' Only pods and volumes were checked.'
    : ' Only pods were checked.';
  const details = [replication || [], whyProviderUnused(context.inputs)].flat();
  if (details.length > 0) return [scope, ...details].join(' ');
  return candidate?.endpoint
    ? `${scope} Container ${candidate.endpoint.container} looks like Consul, but did not answer as a server on port ${candidate.endpoint.port}.`
    : scope;
}

/** A template that was raised suggests space that the PVCs do not have. */
function driftSentence({ context }: AppCase): string {
  const drift = findSizeDrift(context).find(it => it.isSmaller);
  return drift ? ` ${drift.sentence}` : '';
}

/** The verdict if no check finds a problem. */
export function checkHealthy(item: AppCase): AppVerdict {
  const { context, consul, members, rollout } = item;
  const { name, status } = context.set;
  const label = whatIsChecked(context) === 'pods' ? 'Pods ready' : 'Healthy';
  const details = [
    (consul ?? members)?.quorum.sentence ?? readySentence(item),
    ...(members ? describeWarnings(members) : []),
  ].join(' ');
  return {
    state: 'healthy',
    reason: 'Healthy',
    sentence: `${label}. ${details}${scopeSentence(item)}${driftSentence(item)}${rollout.sentence ? ` ${rollout.sentence}` : ''}`,
    evidence: [
      ...(consul
        ? [configurationFact(context, consul, countOf(consul.quorum))]
        : []),
      ...(members ? reportFacts(members.states) : []),
      evidence(
        `StatefulSet/${name}`,
        'status.readyReplicas',
        status.readyReplicas,
      ),
    ],
  };
}
