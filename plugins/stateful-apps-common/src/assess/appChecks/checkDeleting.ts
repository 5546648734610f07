import { evidence } from '../checks/check';
import { nextStep } from '../checks/nextStep.part';
import { AppCheck } from './AppCheck';

/** A set that is being deleted has nothing else to say. @internal */
export const checkDeleting: AppCheck = {
  modes: ['Deleting'],
  check({ context }) {
    const { name, deletionTimestamp, terminationGracePeriodSeconds } =
      context.set;
    if (!deletionTimestamp) return undefined;
    return {
      state: 'healing',
      reason: 'Deleting',
      sentence: 'The StatefulSet is being deleted.',
      next: nextStep(
        'Its pods end first, and then it is gone.',
        deletionTimestamp,
        terminationGracePeriodSeconds * 1000,
      ),
      evidence: [
        evidence(
          `StatefulSet/${name}`,
          'metadata.deletionTimestamp',
          deletionTimestamp,
        ),
      ],
    };
  },
};
