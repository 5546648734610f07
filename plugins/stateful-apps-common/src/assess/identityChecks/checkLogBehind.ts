import { shellCommand } from '../../lib/shell';
import { evidence } from '../checks/check';
import { nextStep } from '../checks/nextStep.part';
import { operatorStep } from '../checks/personStep';
import { entriesBehind } from '../consul/replication';
import { trailingLogs } from '../consul/trailingLogs';
import { seenSince } from '../contextQueries';
import { timeSince } from '../context/timeSince';
import { THRESHOLDS } from '../thresholds';
import { IdentityCheck } from './IdentityVerdict';
import { returnMode } from '../consul/checks/memberFailureModes';

const LOG_BEHIND = 'LogBehind';

/** A server that hears its leader and lacks what it has written: it copies what it has missed, or its disk does not keep up. @internal */
export const checkLogBehind: IdentityCheck = item => {
  const { context, slot, consul, view } = item;
  const leader = consul?.leader.entry;
  const told = consul?.views.find(({ slot: its }) => its === leader?.slot);
  if (!leader || !told) return undefined;
  const behind = entriesBehind(view.member?.nodeId, told);
  if (behind <= trailingLogs(told) || behind === -Infinity) return undefined;
  const since = seenSince(context, [LOG_BEHIND], slot.ordinal);
  const isStuck = (timeSince(context, since) ?? 0) > THRESHOLDS.notInRaft;
  return {
    state: isStuck ? 'needs-person' : 'healing',
    mode: isStuck ? 'MemberFailed' : returnMode(item),
    reason: LOG_BEHIND,
    since,
    sentence: `Its log is ${behind} entries shorter than that of ${leader.name}.`,
    next: isStuck
      ? operatorStep(
          'Look at its log and at its disk.',
          shellCommand`kubectl -n ${context.set.namespace} logs ${slot.name}`,
        )
      : nextStep('It copies what it lacks.', since, THRESHOLDS.notInRaft),
    evidence: [
      evidence(
        `Consul/${leader.name}`,
        '/v1/operator/autopilot/health LastIndex',
        `${slot.name} is ${behind} entries behind`,
        told.probe.at,
      ),
    ],
  };
};
