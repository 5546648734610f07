import { StatefulSetFacts } from '../../model';
import { execCommand } from '../../shell/execIn';
import { quote } from '../../lib/shell';

/**
 * The line by which a person tells gossip that a member is gone for good.
 *
 * @param pod - of a server that answers.
 * @internal
 */
export function leaveCommand(
  set: StatefulSetFacts,
  pod: string,
  member: string,
): string {
  return execCommand(set, pod, `consul force-leave ${quote(member)}`);
}
