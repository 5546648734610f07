import { Recording } from './Recording';
import { StageForecast } from './Stage';

/**
 * The final state that shows a blocked operation, with the forecast's reasons
 * for it.
 */
const SIGNS = [
  {
    reasons: ['DisruptionBudget'],
    what: 'an eviction was refused',
    isSeen: ({ refusal = [] }: Recording['tracks']) =>
      refusal.some(({ value }) => value === 'DisruptionBudget'),
  },
  {
    reasons: ['AntiAffinity', 'NoNode', 'PinnedVolume'],
    what: 'a pod found no node',
    isSeen: (tracks: Recording['tracks']) => hasCome(tracks, /, pending$/),
  },
  {
    reasons: ['NodeLost'],
    what: 'a pod waited for its node',
    isSeen: (tracks: Recording['tracks']) =>
      hasCome(tracks, /^first, (not ready|terminating)$/),
  },
];

/** Whether a pod has come to a state, and stays there. */
function hasCome(tracks: Recording['tracks'], state: RegExp): boolean {
  return Object.entries(tracks).some(
    ([subject, track]) =>
      subject.startsWith('pod ') &&
      track.length > 1 &&
      state.test(track.at(-1)!.value),
  );
}

/**
 * Compares the actual blockers with the forecast ones.
 *
 * @returns the differences, in a few words each.
 * @internal
 */
export function judgeBlockers(
  { steps }: StageForecast,
  { tracks }: Recording,
): string[] {
  const named = steps.flatMap(({ blockers }) =>
    blockers.map(({ reason }) => reason),
  );
  return SIGNS.flatMap(({ reasons, what, isSeen }) => {
    const blocker = named.find(reason => reasons.includes(reason));
    if (isSeen(tracks) === (blocker !== undefined)) return [];
    return [
      blocker
        ? `${blocker} blocked nothing`
        : `${what}, and nobody was said to block that`,
    ];
  });
}
