import { Evidence } from '../../model';
import { evidence } from '../checks/check';
import { IdentitySlot } from '../context/IdentitySlot';
import { GossipObservation } from './GossipWord';
import { RosterEntry } from './RosterEntry';
import { ServerView } from './ServerView.part';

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
