import { execCommand, FailureMode, quote } from '../../../common';
import { serverContainer, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { logsCommand, operatorStep } from '../../nextStep';
import { observeAgent } from '../../observed/observeAgent';
import { locateData } from '../../volumes/dataLocation';
import { IdentityCase, IdentityVerdict } from '../IdentityCheck';

const DAY_MS = 86_400_000;
const DEFAULT_MAX_MS = 7 * DAY_MS;

/** A server that has run for longer has not refused to start. */
const REFUSAL_MS = 2 * 60_000;

/** A server that refuses to rejoin logs that for a minute without opening its API, and then exits. */
const SYMPTOMS: readonly FailureMode[] = [
  'CrashLoopBackOff',
  'MemberFailed',
  'MemberUnknown',
  'NotReady',
];

/** When the replica was last known to run, if it has not answered in its present pod. */
function lastSeenAt({
  context: { inputs },
  slot,
  consul,
}: IdentityCase): string | undefined {
  const change = inputs.history.find(({ to }) => to.podUid === slot.pod?.uid);
  // If the former pod never answered either, the missing node ID proves nothing.
  if (change?.from.goneAt && change.from.nodeId && !change.to.nodeId) {
    return change.from.goneAt;
  }
  return consul?.views.length === 0 ? inputs.raft?.highest.at : undefined;
}

/**
 * Adds `server_rejoin_age_max` as the possible cause if a server with old data
 * does not start. Consul's log advises wiping the data, which is not needed.
 */
export function withRejoinAge(
  item: IdentityCase,
  verdict: IdentityVerdict,
): IdentityVerdict {
  const { context, slot, consul, view } = item;
  const { set, inputs } = context;
  if (!consul || !set.app.data || !SYMPTOMS.includes(verdict.mode))
    return verdict;
  const container = serverContainer(context, slot);
  if (!container?.restartCount) return verdict;
  const runningMs =
    container.state === 'running' ? timeSince(context, container.startedAt) : 0;
  const isOutOfMemory = container.lastTermination?.reason === 'OOMKilled';
  if ((runningMs ?? 0) > REFUSAL_MS || isOutOfMemory) return verdict;
  if (consul.views.some(it => it.slot === slot)) return verdict;
  const config = observeAgent(inputs, slot)?.config;
  const maxMs = config ? config.rejoinAgeMaxMs : DEFAULT_MAX_MS;
  const volume = view.volumes.find(it => it.holdsData);
  const claim = context.claims.get(volume?.claim?.name ?? '');
  const seenAt = lastSeenAt(item);
  const offlineMs = timeSince(context, seenAt) ?? 0;
  const dataAgeMs =
    timeSince(context, claim?.creationTimestamp) ??
    (volume?.source === 'hostPath' ? offlineMs : 0);
  if (!maxMs || dataAgeMs <= maxMs) return verdict;
  const file = `${(locateData(context, slot).data ?? set.app.data).path}/server_metadata.json`;
  // After a recovery or a data loss, the old log may have diverged from the cluster's.
  const fix =
    inputs.leftOut?.length || inputs.raft?.lost
      ? 'do not bypass that check unless you know that the cluster was not recovered or recreated without this server'
      : `do not wipe the data directory: delete only ${file}, and the server starts with its data`;
  const hint = `If its log says "refusing to rejoin cluster", ${fix}.`;
  if (offlineMs <= maxMs) {
    const sentence = [verdict.next?.sentence, hint].filter(Boolean).join(' ');
    return { ...verdict, next: { ...verdict.next, sentence } };
  }
  return {
    ...verdict,
    state: 'needs-person',
    mode: 'CrashLoopBackOff',
    reason: 'RejoinAgeExceeded',
    sentence: `The server does not start. It was last seen at ${seenAt}, and Consul refuses to start after more than ${maxMs / 3_600_000} h offline (server_rejoin_age_max).`,
    next: operatorStep(
      hint,
      fix.includes(file)
        ? execCommand(set, slot.name, `rm ${quote(file)}`)
        : logsCommand(context, slot.name),
    ),
    evidence: [
      evidence(`Pod/${slot.name}`, 'last seen', seenAt),
      ...verdict.evidence,
    ],
  };
}
