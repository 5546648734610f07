import { Evidence } from '../../model';
import { evidence } from '../checks/check';
import { AssessContext, IdentitySlot } from '../context';
import { ConsulFinding } from './assessConsul';
import { GossipObservation, RosterEntry } from './roster';
import { ServerView } from './serverView';

/**
 * A fact from the raft configuration that the quorum is counted by, under the
 * name of the server that tells it. Where none does, it is what we remember.
 *
 * @internal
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

/** As many as a reader takes in. */
const SERVERS = 3;

/**
 * What servers say of one that gossip knows, each under its own name.
 *
 * @param counts - which of their words are meant, and of which identity's server.
 * @internal
 */
export function gossipFacts(
  views: readonly ServerView[],
  { name, words }: RosterEntry,
  counts: (word: GossipObservation, teller: IdentitySlot) => boolean,
): Evidence[] {
  return views
    .flatMap(({ slot, probe }) => {
      const word = words.get(slot.ordinal);
      if (!word || !counts(word, slot)) return [];
      return evidence(
        `Consul/${slot.name}`,
        '/v1/agent/members',
        `${name}, ${word.status} at ${word.address}`,
        probe.at,
      );
    })
    .slice(0, SERVERS);
}

/** Whom servers name as their leader, each by its own word. @internal */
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

/** As many as a reader takes in. */
const VOTERS = 5;

/** Voters as the raft configuration names them, and what has become of each. @internal */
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
