import { createContext } from '../../../assess/context/createContext';
import { isAvailable } from '../../../assess/identities/isAvailable';
import { Condition } from './Condition';

export const readyCondition: Condition = {
  limitMs: 15 * 60_000,
  check(inputs, { plan, steps, request }) {
    const context = createContext(inputs);
    const { set } = context;
    const { generation, status } = set;
    const deleted = new Set(
      plan.steps.flatMap(({ action }, index) =>
        action?.type === 'delete-pods' && steps[index].startedAt
          ? action.pods.map(({ podUid }) => podUid)
          : [],
      ),
    );
    // Others are not what a repair of one pod is about.
    const meant = context.slots.filter(
      ({ ordinal }) => !('ordinal' in request) || ordinal === request.ordinal,
    );
    const keepsRevision = (ordinal: number) =>
      set.updateStrategy === 'OnDelete' ||
      ordinal < set.startOrdinal + set.partition;
    const waiting = meant.filter(
      ({ role, pod, ordinal }) =>
        role === 'condemned' ||
        !pod ||
        pod.deletionTimestamp ||
        deleted.has(pod.uid) ||
        (pod.revision !== status.updateRevision && !keepsRevision(ordinal)) ||
        !isAvailable(context, pod),
    );
    if (waiting.length > 0) {
      const names = waiting.map(({ name }) => name).join(' and ');
      return { isMet: false, sentence: `Not as it is to be yet: ${names}.` };
    }
    return (status.observedGeneration ?? 0) >= generation
      ? { isMet: true, sentence: 'All pods are ready.' }
      : { isMet: false, sentence: 'The change is being taken up.' };
  },
};
