import { ResourceName } from '../../model';
import { evidence } from '../checks/check';
import { nextStep } from '../checks/nextStep.part';
import { isLive } from '../context/isLive';
import { unknownReason } from '../context/whyUnknown';
import { AppCheck } from './AppCheck';

/** What every verdict rests on. Other resources degrade only what is read from them. */
const NEEDED: ResourceName[] = ['statefulsets', 'pods'];

/** Without the set and its pods of now nothing is known. @internal */
export const checkReadable: AppCheck = {
  modes: ['Unreadable'],
  check({ context }) {
    const resource = NEEDED.find(each => !isLive(context, each));
    if (!resource) return undefined;
    const freshness = context.freshness.get(resource);
    const isDenied = freshness?.state === 'forbidden';
    return {
      state: 'unknown',
      reason: 'Unreadable',
      sentence: `Not known how it is: ${unknownReason(context, resource)}.`,
      next: nextStep(
        isDenied
          ? `Grant the credential of this cluster the read role in namespace ${context.set.namespace}, and check that the namespace still exists.`
          : 'The watch is opened again by itself.',
        freshness?.since,
      ),
      evidence: [
        evidence(
          resource,
          'watch',
          freshness?.state ?? 'loading',
          freshness?.since,
        ),
      ],
    };
  },
};
