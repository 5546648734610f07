import { FailureMode } from '../../model';
import { wholeSeconds } from '../wholeSeconds';
import { AppCase } from '../checks/app/AppCheck';

const LOST: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'AllLost',
  'QuorumAway',
  'QuorumLost',
]);

/**
 * Whether a server has told the voters since the last of them went. Those that
 * leave as they end are no voters any more, and an answer of before does not
 * know that yet.
 *
 * @internal
 */
export function isVoterSetConfirmed({
  context,
  identities,
  consul,
}: AppCase): boolean {
  const { previous } = context.inputs;
  const told = consul?.countedBy?.probe.at;
  if (!previous || !told || LOST.has(previous.verdict.reason)) return true;
  return identities.every(
    ({ verdict }) => !verdict.since || wholeSeconds(told) > verdict.since,
  );
}
