import { Evidence } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { evidence } from '../evidence';
import { ConsulFinding } from './assessConsul';
import { GossipObservation } from './gossip';
import { RosterEntry } from './RosterEntry';
import { ServerView } from './serverView';

/**
 * Evidence from the Raft configuration used for the quorum count. It is
 * attributed to the reporting server, or marked as recorded if there is none.
 */
export function configurationFact(
  { inputs, set }: AssessContext,
  { countedBy }: ConsulFinding,
  value: string,
): Evidence {
  return countedBy
    ? evidence(
        `Consul/${countedBy.slot.name}`,
        '/v1/operator/raft/configuration',
        value,
        countedBy.probe.at,
      )
    : evidence(
        `StatefulSet/${set.name}`,
        'last known Raft configuration',
        value,
        inputs.raft?.highest.at,
      );
}

/** Limit on the servers listed as evidence. */
const SERVERS = 3;

/**
 * Each server's gossip observation of a node.
 *
 * @param counts - selects the observations to include.
 */
export function gossipFacts(
  views: readonly ServerView[],
  { name, words }: RosterEntry,
  counts: (observation: GossipObservation, reporter: IdentitySlot) => boolean,
): Evidence[] {
  return views
    .flatMap(({ slot, probe }) => {
      const observation = words.get(slot.ordinal);
      if (!observation || !counts(observation, slot)) return [];
      return evidence(
        `Consul/${slot.name}`,
        '/v1/agent/members',
        `${name}, ${observation.status} at ${observation.address}`,
        probe.at,
      );
    })
    .slice(0, SERVERS);
}

/** The leader that each server reports. */
export function leaderFacts(views: readonly ServerView[]): Evidence[] {
  return views
    .slice(0, SERVERS)
    .map(({ slot, probe }) =>
      evidence(
        `Consul/${slot.name}`,
        '/v1/status/leader',
        (probe.leader ?? 'no answer') || '""',
        probe.at,
      ),
    );
}

/** Limit on the voters listed as evidence. */
const VOTERS = 5;

/** The voters in the Raft configuration, each with its status. */
export function voterFacts(
  context: AssessContext,
  consul: ConsulFinding,
  voters: readonly RosterEntry[],
): Evidence[] {
  return voters.slice(0, VOTERS).map(entry => {
    const { name, raft } = entry;
    const fate = consul.serverStatuses.get(entry);
    const value = `voter ${name} at ${raft?.address}; it is ${fate}`;
    return configurationFact(context, consul, value);
  });
}
