import { AppVerdict, FailureMode, hasTrait } from '../../../common';
import { AppCase } from '../AppCheck';
import { isOutOfService } from './downtime';

/** The outages that end when the waiting pods start. */
const ENDED_BY_WAIT: readonly FailureMode[] = ['QuorumAway', 'NoPrimary'];

/**
 * Names an announced wait, whichever status leads. A wait excuses no outage, but
 * only the app's status shows that: runs and offers follow the replicas.
 */
export function withWaits(item: AppCase, verdict: AppVerdict): AppVerdict {
  const waiting = item.identities.filter(it => it.verdict.wait);
  const first = waiting.find(it => it.verdict.excusedMode) ?? waiting[0];
  const { state, reason } = verdict;
  if (!first || reason === 'Deleting' || hasTrait(reason, 'facts-outdated'))
    return verdict;
  const { sentence: own, next, excusedMode } = first.verdict;
  const isNamed = verdict.sentence.includes(own);
  const sentence = isNamed
    ? verdict.sentence
    : `${verdict.sentence} ${first.view.name}: ${own}`;
  if (state === 'needs-person' && ENDED_BY_WAIT.includes(reason))
    return { ...verdict, sentence: `${sentence} ${next?.sentence}` };
  if (state === 'needs-person' || !excusedMode || !isOutOfService(item))
    return {
      ...verdict,
      sentence,
      // The app's usual duration does not allow for the wait.
      ...(!isNamed && state === 'healing' && { next }),
    };
  return {
    ...verdict,
    state: 'needs-person',
    reason: reason === 'QuorumAway' ? reason : excusedMode,
    escalatedFrom: { state, reason },
    sentence: `The app is out of service, but waiting helps. ${sentence}`,
    next,
  };
}
