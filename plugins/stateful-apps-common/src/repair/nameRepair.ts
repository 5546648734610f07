import { AppRef, RepairRequest } from '../model';
import { describeSelection } from './restore/selection';

/**
 * What was asked for, in a few words that can follow "Repair:" and begin no
 * sentence.
 *
 * @public
 */
export function nameRepair(
  request: RepairRequest,
  { name }: Pick<AppRef, 'name'>,
): string {
  switch (request.repair) {
    case 'quorum':
      return 'get the lost quorum back';
    case 'remove-peer':
      return `take the voter ${request.nodeId} out of raft`;
    case 'force-leave':
      return `take the failed member ${request.member} out`;
    case 'restart-pod':
      return `restart ${name}-${request.ordinal}`;
    case 'refresh-volume':
      return `start ${name}-${request.ordinal} anew on an empty volume`;
    case 'release-pod':
      return `let ${name}-${request.ordinal} go from its lost node`;
    case 'recreate-claim':
      return `make the claim of ${name}-${request.ordinal} anew`;
    case 'free-rollout':
      return 'free the roll-out that is stuck';
    case 'restart':
      return 'restart all pods, one after another';
    case 'scale':
      return `change the size to ${request.replicas}`;
    case 'roll-back':
      return 'go back to the revision before';
    case 'restore':
      return `restore ${describeSelection(request)} from backup ${
        request.backup
      }`;
    default:
      return (request satisfies never as RepairRequest).repair;
  }
}
