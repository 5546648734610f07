import { operatorStep } from '../checks/personStep';
import { findLeftoverMembers } from '../consul/leave';
import { IdentityCheck } from './IdentityVerdict';

/**
 * The quorum waits for a server whose data are whole, and its identity does not
 * start on them by itself. How far its pod has come does not matter then.
 *
 * @internal
 */
export const checkLeftData: IdentityCheck = ({ context, slot, consul }) => {
  if (!consul?.quorumLost) return undefined;
  const away = [...consul.voters.keys()].filter(
    entry => consul.serverStatuses.get(entry) === 'away',
  );
  const left = findLeftoverMembers(context, away).find(
    it => it.slot.ordinal === slot.ordinal,
  );
  if (!left) return undefined;
  return {
    state: 'needs-person',
    mode: 'MemberFailed',
    reason: 'DataLeft',
    sentence: `It does not start on its data: they are ${left.where}.`,
    next: operatorStep(
      left.volume
        ? 'Have the volume bound again: the plan of the repair says how.'
        : 'Put the data directory back where it was, in the pod template. If its pod is not replaced then, delete it.',
    ),
    evidence: [left.evidence],
  };
};
