import { formerIdentity } from '../../assess/consul/formerServers';
import { RosterEntry } from '../../assess/consul/RosterEntry';
import { leaveCommand } from '../facts/leaveCommand';
import { RepairFacts } from '../facts/RepairFacts';

/**
 * What a person does about a voter that may come back and ran outside of the
 * set: only they can know what became of its disk.
 *
 * @param away - voters that may come back.
 * @returns nothing where all of them are of the set.
 * @internal
 */
export function forceLeaveHint(
  { context, survivors }: Pick<RepairFacts, 'context' | 'survivors'>,
  away: readonly RosterEntry[],
): string {
  const [survivor] = survivors;
  const stranger = away.find(
    entry => !entry.slot && !formerIdentity(context, entry),
  );
  if (!stranger || !survivor) return '';
  const { name } = stranger;
  const leave = leaveCommand(context.set, survivor.name, name);
  return ` Only once you have made sure that ${name} is off for good and that its data are deleted, have it leave: “${leave}”.`;
}
