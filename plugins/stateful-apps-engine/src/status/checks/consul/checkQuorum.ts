import { AppVerdict, Evidence, listNames, NextStep } from '../../../common';
import { ConsulFinding } from '../../consul/assessConsul';
import { formingAdvice } from '../../consul/bootstrapExpect';
import { leaderFacts, voterFacts } from '../../consul/evidence';
import { formerIdentity } from '../../consul/formerServers';
import { findFormerServer, hasDivergedLog } from '../../consul/raftMarks';
import { logEndOf, ServerView } from '../../consul/serverView';
import { findStrandedServers } from '../../consul/strandedServers';
import { AssessContext } from '../../context';
import { evidence } from '../../evidence';
import { logsCommand, operatorStep } from '../../nextStep';
import { advertisedHost } from '../../observed/addresses';
import { AppCase, AppCheck } from '../AppCheck';
import { describeBackups } from './describeBackups';
import { isFragile, quorumAway } from './quorumAway';
import { isVoterSetConfirmed, unreachableServers } from './quorumConfirmation';
import { bestSurvivor, silentSurvivors } from './survivors';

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
    words: `, unless ${names} ${servers.length === 1 ? 'is' : 'are'} still running on unreachable ${nodes}.`,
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
      `${step}${forming} Then restore a backup. ${describeBackups(item.context)}`,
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
function describeSurvivors(
  item: AppCase,
  survivor: ServerView,
  silent: readonly string[],
): string {
  const index = survivor.probe.raft?.lastLogIndex ?? Infinity;
  const { name } = survivor.slot;
  const highest = item.context.inputs.raft?.highest.lastIndex ?? 0;
  // A silent server may have the later entries.
  const lost =
    highest > index && silent.length === 0
      ? ` At least ${highest - index} later ${highest - index === 1 ? 'entry is' : 'entries are'} lost.`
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

function repairStep(
  context: AssessContext,
  survivor: ServerView | undefined,
  [silent]: readonly string[],
): NextStep {
  if (survivor) {
    const first = silent
      ? ` If you can, first bring back ${silent}, which may have later entries.`
      : '';
    return operatorStep(
      `${outlook(survivor)}${first} Run the quorum repair, which saves the data of ${survivor.slot.name} before it changes anything.`,
    );
  }
  return silent
    ? operatorStep(
        `Run the quorum repair once ${silent} responds. Until then, check its log, its node and the network.`,
        logsCommand(context, silent),
      )
    : operatorStep(
        'The cluster will not recover automatically. First bring back the servers that still have their data.',
      );
}

function quorumLost(
  item: AppCase,
  consul: ConsulFinding,
  survivor: ServerView | undefined,
  silent: readonly string[],
): AppVerdict {
  const fragile = silent.filter(name => isFragile(item, name));
  return {
    state: 'needs-person',
    reason: 'QuorumLost',
    // Alerts and fleet rows are truncated, so the warning comes before the counts.
    sentence: [
      'Quorum lost.',
      survivor && describeSurvivors(item, survivor, silent),
      fragile.length > 0 &&
        `Do not delete or restart ${listNames(fragile)}: ${fragile.length === 1 ? 'it does' : 'they do'} not respond, but may still have the data.`,
      consul.quorum.sentence,
    ]
      .filter(Boolean)
      .join(' '),
    next: repairStep(item.context, survivor, silent),
    evidence: [
      ...factsOf(item, consul),
      ...(survivor?.probe.raft
        ? [
            evidence(
              `Consul/${survivor.slot.name}`,
              '/v1/agent/self Stats.raft',
              `term ${logEndOf(survivor).lastTerm}, index ${logEndOf(survivor).lastIndex}`,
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

/**
 * The status once too few voters can return, because the hosts that have their
 * data are confirmed off.
 */
function lostWithHosts(
  item: AppCase,
  consul: ConsulFinding,
): AppVerdict | undefined {
  const { context } = item;
  const dead = findStrandedServers(context, consul.views).flatMap(it =>
    it.isConfirmed ? it.slot : [],
  );
  const left = [...consul.voters.keys()].filter(entry => {
    const slot = entry.slot ?? formerIdentity(context, entry);
    const status = consul.serverStatuses.get(entry);
    return (
      status === 'alive' || (status !== 'gone' && !dead.some(it => it === slot))
    );
  });
  const survivor = bestSurvivor(item, consul);
  if (!survivor || left.length >= (consul.quorum.needed ?? 0)) return undefined;
  const silent = silentSurvivors(item, consul).filter(name =>
    dead.every(it => it.name !== name),
  );
  return dead.length > 0
    ? quorumLost(item, consul, survivor, silent)
    : undefined;
}

/** Too few voters are alive for writes. */
export const checkQuorum: AppCheck = {
  modes: ['AllLost', 'QuorumLost', 'QuorumAway'],
  check(item) {
    const { consul } = item;
    if (!consul) return undefined;
    if (haveRebootstrapped(item, consul)) return allLost(item, consul);
    if (!consul.quorumLost || !isVoterSetConfirmed(item)) return undefined;
    const withHosts = lostWithHosts(item, consul);
    if (withHosts) return withHosts;
    if (consul.canReturn)
      return { ...quorumAway(item, consul), evidence: factsOf(item, consul) };
    const areAllGone = [...consul.voters.keys()].every(
      entry => consul.serverStatuses.get(entry) === 'gone',
    );
    const survivor = bestSurvivor(item, consul);
    const silent = silentSurvivors(item, consul);
    return areAllGone && !survivor && silent.length === 0
      ? allLost(item, consul)
      : quorumLost(item, consul, survivor, silent);
  },
};
