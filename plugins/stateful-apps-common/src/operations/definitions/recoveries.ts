/* eslint-disable no-restricted-syntax -- These predicates belong to the definitions. */
import { RepairRequest, RestoreRequest } from '../../model';
import { Definitions, RequestOf } from './OperationDefinition';

/** The two operations with a planner and transitions of their own. */
export const RECOVERIES = {
  quorum: {
    description:
      'Recovers from quorum loss with the surviving servers, which new servers then join.',
    phrase: 'recover from quorum loss',
    permissions: [],
    consent: 'by-notes',
    data: 'replaced',
    transitions: 'own',
    offers: 'never',
    formsCluster: true,
  },
  restore: {
    description: 'See `RestoreRequest`.',
    phrase: 'restore the backup {backup}',
    permissions: ['restore'],
    consent: 'by-notes',
    data: 'replaced',
    transitions: 'own',
    offers: 'never',
  },
} satisfies Definitions;

export function isQuorumRepair(
  request: Pick<RepairRequest, 'repair'> | undefined,
): request is RequestOf<'quorum'> {
  return request?.repair === 'quorum';
}

/** Whether a request restores a backup of Consul. */
export function isRestore(
  request: Pick<RepairRequest, 'repair'> | undefined,
): request is RestoreRequest {
  return request?.repair === 'restore';
}
