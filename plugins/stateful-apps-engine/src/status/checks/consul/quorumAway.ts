import {
  AppVerdict,
  hasTrait,
  isWorse,
  listNames,
  NextStep,
  shellCommand,
  worstOf,
} from '../../../common';
import { CAUSES } from '../../causes/CAUSES';
import { ConsulFinding } from '../../consul/assessConsul';
import { formerIdentity } from '../../consul/formerServers';
import { RosterEntry } from '../../consul/RosterEntry';
import { AssessContext, IdentitySlot } from '../../context';
import { operatorStep } from '../../nextStep';
import { locateData } from '../../volumes/dataLocation';
import { AppCase } from '../AppCheck';
import { latestStep } from '../identities';

function votersWith(
  { voters, serverStatuses }: ConsulFinding,
  status: string,
): RosterEntry[] {
  return [...voters.keys()]
    .filter(entry => serverStatuses.get(entry) === status)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Whether a replica's data is lost with its pod. */
export function isFragile({ identities }: AppCase, name: string): boolean {
  const identity = identities.find(({ view }) => view.name === name);
  return (
    identity?.view.volumes.some(
      ({ holdsData, survival }) =>
        holdsData &&
        (survival === 'dies-with-container' || survival === 'dies-with-pod'),
    ) ?? false
  );
}

/** A voter that is away, under the name of its replica if it has one. */
interface MissingServer {
  name: string;
  slot?: IdentitySlot;
}

/**
 * The step for servers that the StatefulSet will not recreate: they were scaled
 * away, or never belonged to it.
 */
function bringBack(
  { set }: AssessContext,
  servers: readonly MissingServer[],
): NextStep {
  const names = listNames(servers.map(({ name }) => name));
  const ordinals = servers.flatMap(({ slot }) => slot?.ordinal ?? []);
  if (ordinals.length < servers.length) {
    return operatorStep(`Bring ${names} back.`);
  }
  const replicas = Math.max(...ordinals) - set.startOrdinal + 1;
  // With this setting, each added server that finds no data forms its own cluster.
  if (set.app.bootstrapExpect === 1) {
    return operatorStep(
      `Run ${replicas} replicas again, so that ${names} can return. In the same change, set bootstrap-expect to ${replicas}: it is 1 now. Keep the PVCs.`,
    );
  }
  return operatorStep(
    `Scale back up to ${replicas} replicas, so that ${names} can leave the cluster gracefully.`,
    shellCommand`kubectl -n ${set.namespace} scale statefulset ${set.name} --replicas=${replicas}`,
    { repair: 'scale', replicas },
  );
}

/** The PVCs of servers that no replica runs any more. */
function describeLeftovers(
  context: AssessContext,
  servers: readonly MissingServer[],
): string {
  const claims = servers.flatMap(({ slot }) =>
    slot?.role === 'condemned' && !slot.pod
      ? (locateData(context, slot).volume?.claimName ?? [])
      : [],
  );
  if (claims.length === 0) return '';
  return claims.length === 1
    ? ` The leftover PVC ${claims[0]} still exists.`
    : ` The leftover PVCs ${listNames(claims)} still exist.`;
}

function describeReturn(away: number, missing: number): string {
  if (away === 1) return 'it returns';
  if (missing >= away) return 'they return';
  return missing === 1 ? 'one of them returns' : `${missing} of them return`;
}

/** Writes resume as soon as enough servers are back, not all of them. */
function enoughBack(
  steps: ReadonlyArray<NextStep | undefined>,
  missing: number,
): NextStep {
  const endOf = (step?: NextStep) => Date.parse(step?.by ?? '9999-12-31');
  const inOrder = [...steps].sort((a, b) => endOf(a) - endOf(b));
  return {
    ...latestStep(inOrder.slice(0, missing)),
    sentence: `Writes resume once ${describeReturn(steps.length, missing)}.`,
  };
}

/**
 * The next step for the missing servers. If one of them requires an operator,
 * so does the app.
 *
 * @param missing - how many more voters a quorum needs.
 */
function recoveryStep(
  { identities, context, outage }: AppCase,
  servers: readonly MissingServer[],
  missing: number,
): Pick<AppVerdict, 'state' | 'next'> & { why?: string } {
  const waiting = identities.filter(({ view }) =>
    servers.some(({ name }) => name === view.name),
  );
  const others = servers.filter(
    ({ name }) => !waiting.some(({ view }) => view.name === name),
  );
  if (others.length > 0) {
    return { state: 'needs-person', next: bringBack(context, others) };
  }
  const stuck = waiting.find(
    ({ verdict }) =>
      !hasTrait(verdict.mode, 'awaits-facts') &&
      isWorse(verdict.state, 'healing'),
  );
  if (stuck) {
    const { view, verdict } = stuck;
    return {
      state: 'needs-person',
      why: `${view.name}: ${verdict.sentence}`,
      next: verdict.next ?? operatorStep(`Bring ${view.name} back.`),
    };
  }
  return {
    state: worstOf([
      outage?.isOverdue ? 'needs-person' : 'healing',
      ...waiting.map(({ verdict }) => verdict.state),
    ]),
    next: enoughBack(
      waiting.map(({ verdict }) => verdict.next),
      missing,
    ),
  };
}

/** Too few voters run, but enough have their data. */
export function quorumAway(
  item: AppCase,
  consul: ConsulFinding,
): Omit<AppVerdict, 'evidence'> {
  const away = votersWith(consul, 'away');
  // Raft has no name for a server that gossip has forgotten.
  const names = away.map(({ name, address }) =>
    name === '(unknown)' && address ? address : name,
  );
  const servers = away.map((entry): MissingServer => {
    const slot = entry.slot ?? formerIdentity(item.context, entry);
    return { name: slot?.name ?? entry.name, slot };
  });
  const { needed = 0, aliveVoters = 0 } = consul.quorum;
  const { state, next, why } = recoveryStep(
    item,
    servers,
    needed - aliveVoters,
  );
  const their = away.length === 1 ? 'its' : 'their';
  const have = away.length === 1 ? 'has' : 'have';
  const isUnreadable = item.identities.some(
    ({ verdict: { cause } }) => cause && CAUSES[cause.code].isDataUnreadable,
  );
  let data = `still ${have} ${their} data and can return`;
  if (servers.some(({ name }) => isFragile(item, name))) {
    data = `may still have ${their} data, if ${their} containers are still running`;
  } else if (
    isUnreadable ||
    away.some(({ leftover }) => leftover?.isCertain === false)
  ) {
    data = `may still have ${their} data`;
  }
  const leftovers = describeLeftovers(item.context, servers);
  return {
    state,
    reason: 'QuorumAway',
    sentence: `${consul.quorum.sentence} ${listNames(names)} ${data}.${leftovers}${why ? ` ${why}` : ''}`,
    next,
  };
}
