import { listNames } from '../../../lib/format';
import { AppVerdict, Evidence } from '../../../model';
import { AppCase, AppCheck } from '../../checks/app/AppCheck';
import { evidence } from '../../checks/check';
import { operatorStep } from '../../checks/nextStep';
import { AssessContext } from '../../context';
import { advertisedHost } from '../addresses';
import { ConsulFinding } from '../assessConsul';
import { formingAdvice } from '../bootstrapExpect';
import { leaderFacts, voterFacts } from '../evidence';
import {
  findFormerServer,
  hasDivergedLog,
  mostUpToDate,
} from '../history/raftMarks';
import { ServerView } from '../serverView';
import { describeBackups } from './describeBackups';
import { isFragile, quorumAway } from './quorumAway';
import { isVoterSetConfirmed, unreachableServers } from './quorumConfirmation';

/**
 * Evidence for a lost quorum: the dead voters, and the leader that each server
 * reports.
 */
function factsOf({ context }: AppCase, consul: ConsulFinding): Evidence[] {
  return [
    ...voterFacts(context, consul, consul.deadVoters),
    ...leaderFacts(
      consul.views.filter(({ probe }) => probe.leader !== undefined),
    ),
  ];
}

/** The last entry of a server's log; 0 if it has none. */
function logEndOf({ probe: { raft } }: ServerView) {
  return {
    lastTerm: raft?.lastLogTerm ?? 0,
    lastIndex: raft?.lastLogIndex ?? 0,
  };
}

/**
 * Whether a non-voter has the cluster's data. It was in Raft once, or it has
 * the whole log because it voted in another server's place.
 */
function hasOldData({ context }: AppCase, view: ServerView): boolean {
  const { raft } = context.inputs;
  const end = logEndOf(view);
  if (!raft || end.lastIndex === 0) return false;
  const { nodeId } = view.probe;
  // Only the server itself counts: a new cluster's configuration may list dead
  // servers of the old one.
  const self = nodeId ? [{ nodeId }] : [];
  return (
    findFormerServer(raft, self) !== undefined ||
    !hasDivergedLog(raft, self, end)
  );
}

/** The most up-to-date surviving server. */
function bestSurvivor(
  item: AppCase,
  { views, voters }: ConsulFinding,
): ServerView | undefined {
  const inRaft = new Set([...voters.keys()].map(({ slot }) => slot));
  const survivors = views.filter(
    view => inRaft.has(view.slot) || hasOldData(item, view),
  );
  return mostUpToDate(survivors.map(view => ({ view, mark: logEndOf(view) })))
    ?.view;
}

/** Whether an unreachable host may still have the data, and how to save it. */
function unreachableData(context: AssessContext): {
  words: string;
  step: string;
} {
  const servers = unreachableServers(context);
  if (servers.length === 0) {
    return { words: ', and none can return with it.', step: '' };
  }
  const names = listNames(servers.map(({ name }) => name));
  const nodes = listNames([...new Set(servers.map(({ node }) => node))]);
  return {
    words: `, unless ${names} ${
      servers.length === 1 ? 'is' : 'are'
    } still running on unreachable ${nodes}.`,
    step: `Copy the data directory from the disk of ${nodes} before reconnecting: Kubernetes deletes it on reconnection. `,
  };
}

function allLost(item: AppCase, consul: ConsulFinding): AppVerdict {
  const highest = item.context.inputs.raft?.highest;
  const {
    sentence: forming = 'New servers form an empty cluster automatically.',
    requests = [],
  } = formingAdvice(item.context, consul) ?? {};
  const { words, step } = unreachableData(item.context);
  return {
    state: 'needs-person',
    reason: 'AllLost',
    sentence: `All servers that had the data are lost${words}`,
    next: operatorStep(
      `${step}${forming} Then restore a backup. ${describeBackups(
        item.context,
      )}`,
      undefined,
      ...requests,
    ),
    evidence: [
      ...(highest
        ? [
            evidence(
              `Consul/${item.context.set.name}-${highest.ordinal}`,
              '/v1/agent/self Stats.raft',
              `term ${highest.lastTerm}, index ${highest.lastIndex}`,
              highest.at,
            ),
          ]
        : []),
      ...factsOf(item, consul),
    ],
  };
}

/**
 * Where the last copy of the data is, how to protect it, and the minimum loss.
 */
function describeSurvivors(item: AppCase, survivor: ServerView): string {
  const index = survivor.probe.raft?.lastLogIndex ?? Infinity;
  const { name } = survivor.slot;
  const highest = item.context.inputs.raft?.highest.lastIndex ?? 0;
  const lost =
    highest > index
      ? ` At least ${highest - index} later ${
          highest - index === 1 ? 'entry is' : 'entries are'
        } lost.`
      : '';
  return isFragile(item, name)
    ? `Do not delete or restart ${name}: its data would be lost.${lost}`
    : `${name} has the data.${lost}`;
}

/** Raft sends to addresses, so a new server at a lost voter's address may vote in its place. */
function outlook(survivor: ServerView): string {
  return advertisedHost(survivor) === survivor.slot.pod?.podIP
    ? 'The cluster will not recover automatically.'
    : 'The servers advertise addresses that outlive their pods, so new servers may restore the quorum. Wait two minutes for a leader before you repair.';
}

function quorumLost(
  item: AppCase,
  consul: ConsulFinding,
  survivor: ServerView | undefined,
): AppVerdict {
  return {
    state: 'needs-person',
    reason: 'QuorumLost',
    // Alerts and fleet rows are truncated, so the warning comes before the counts.
    sentence: `Quorum lost. ${
      survivor ? `${describeSurvivors(item, survivor)} ` : ''
    }${consul.quorum.sentence}`,
    next: operatorStep(
      survivor
        ? `${outlook(
            survivor,
          )} Run the quorum repair, which saves the data of ${
            survivor.slot.name
          } before it changes anything.`
        : 'The cluster will not recover automatically. First bring back the servers that still have their data.',
    ),
    evidence: [
      ...factsOf(item, consul),
      ...(survivor?.probe.raft
        ? [
            evidence(
              `Consul/${survivor.slot.name}`,
              '/v1/agent/self Stats.raft',
              `term ${logEndOf(survivor).lastTerm}, index ${
                logEndOf(survivor).lastIndex
              }`,
              survivor.probe.at,
            ),
          ]
        : []),
    ],
  };
}

/**
 * Whether new servers have started their own log and are waiting for their
 * first leader.
 */
function haveRebootstrapped(
  { context }: AppCase,
  { countedBy, leader }: ConsulFinding,
): boolean {
  const { raft } = context.inputs;
  if (!raft || leader.entry || !countedBy?.probe.raft) return false;
  const { raftServers = [] } = countedBy.probe;
  // A server that had left Raft still has data, although outdated.
  if (findFormerServer(raft, raftServers)) return false;
  return hasDivergedLog(raft, raftServers, logEndOf(countedBy));
}

/** Too few voters are alive for writes. @internal */
export const checkQuorum: AppCheck = {
  modes: ['AllLost', 'QuorumLost', 'QuorumAway'],
  check(item) {
    const { consul } = item;
    if (!consul) return undefined;
    if (haveRebootstrapped(item, consul)) return allLost(item, consul);
    if (!consul.quorumLost || !isVoterSetConfirmed(item)) return undefined;
    if (consul.canReturn)
      return { ...quorumAway(item, consul), evidence: factsOf(item, consul) };
    const areAllGone = [...consul.voters.keys()].every(
      entry => consul.serverStatuses.get(entry) === 'gone',
    );
    const survivor = bestSurvivor(item, consul);
    return areAllGone && !survivor
      ? allLost(item, consul)
      : quorumLost(item, consul, survivor);
  },
};
