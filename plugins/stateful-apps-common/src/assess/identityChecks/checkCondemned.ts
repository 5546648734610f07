import { NextStep, PodFacts } from '../../model';
import { evidence } from '../checks/check';
import { nextStep } from '../checks/nextStep.part';
import { probedAt } from './askedAt';
import { IdentityCheck } from './IdentityVerdict';

function endOf(pod: PodFacts | undefined): NextStep {
  const { deletionTimestamp, deletionGracePeriodSeconds: grace = 0 } =
    pod ?? {};
  return deletionTimestamp
    ? nextStep(
        'Its pod ends, and no new one is made.',
        probedAt(deletionTimestamp, grace),
        grace * 1000,
      )
    : nextStep('The StatefulSet ends its pod once its turn comes.');
}

/** Outside of the set's ordinals: on its way out. @internal */
export const checkCondemned: IdentityCheck = ({ context, slot, view }) => {
  if (slot.role !== 'condemned') return undefined;
  const { replicas } = context.set;
  const waits = view.waitsFor ? `; waits for ${view.waitsFor}` : '';
  const wanted =
    replicas === 1 ? 'the one replica' : `among the ${replicas} replicas`;
  return {
    state: 'healing',
    mode: 'Scaling',
    reason: 'Condemned',
    sentence: `Not ${wanted}; is being removed${waits}.`,
    next: endOf(slot.pod),
    evidence: [
      evidence(`StatefulSet/${context.set.name}`, 'spec.replicas', replicas),
    ],
  };
};
