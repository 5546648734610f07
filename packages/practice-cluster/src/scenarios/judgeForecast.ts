import { judgeBlockers } from './judgeBlockers';
import { lastSeen } from './lastSeen';
import { Recording } from './Recording';
import { StageForecast } from './Stage';

/** Writers do not notice a leaderless period this short. */
const BRIEF_SECONDS = 5;

/**
 * Compares the outcome with the forecast: whether writes continue, with how
 * many voters, whether the data survives, and what blocks the operation.
 *
 * @returns what was forecast wrongly, one sentence each.
 */
export function judgeForecast(
  forecast: StageForecast,
  recording: Recording,
): string[] {
  const { outcome, sentence, steps, verdict } = forecast;
  const { tracks, length } = recording;
  const { leader = [], voters = [] } = tracks;
  const hasLeader = leader.at(-1)?.value !== 'none';
  const keys = Object.entries(tracks)
    .filter(([subject]) => subject.startsWith('key on '))
    .map(([, track]) => track.at(-1)?.value);
  const isKept = keys.includes('kept');
  const stopped = leader.some(
    ({ value, from }, index) =>
      value === 'none' &&
      lastSeen(leader, index, length) - from > BRIEF_SECONDS,
  );
  const wanted = steps.findLast(({ quorum }) => quorum)?.quorum?.voters;
  const counted = Number.parseInt(voters.at(-1)?.value ?? '', 10);
  const reason = tracks.verdict?.at(-1)?.value.split(' ')[1];
  // `at-risk` allows either outcome: writes continue, or the quorum is lost.
  const isOpen = outcome === 'at-risk';
  const ends = hasLeader ? 'Healthy' : 'QuorumLost';
  const expected = isOpen ? ends : verdict;
  const complaints = [
    [outcome === 'unknown', 'all was known'],
    [outcome === 'continues' && stopped, 'writes stopped'],
    [!isOpen && outcome === 'quorum-lost' && hasLeader, 'there is a leader'],
    [!isOpen && outcome !== 'quorum-lost' && !hasLeader, 'there is no leader'],
    [outcome === 'data-lost' && isKept, 'the data are there'],
    [outcome !== 'data-lost' && !isKept, 'the data are gone'],
    [
      (!isOpen || hasLeader) && counted !== wanted,
      `${counted} servers vote, not ${wanted}`,
    ],
    [
      expected !== undefined && reason !== expected,
      `the verdict is ${reason}, not ${expected}`,
    ],
  ] as const;
  const wrong = complaints.flatMap(([isWrong, what]) => (isWrong ? what : []));
  return [...wrong, ...judgeBlockers(forecast, recording)].map(
    what => `Forecast was "${outcome}: ${sentence}", but ${what}.`,
  );
}
