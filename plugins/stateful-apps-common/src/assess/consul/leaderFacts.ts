import { Evidence } from '../../model';
import { evidence } from '../checks/check';
import { ServerView } from './ServerView.part';

/** As many as a reader takes in. */
const SERVERS = 3;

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
