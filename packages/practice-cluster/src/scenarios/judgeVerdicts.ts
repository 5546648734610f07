import { judgeLeaderLoss } from './judgeLeaderLoss';
import { Recording } from './Recording';
import { Scenario, Verdicts } from './Scenario';
import { reasonOf, timeVerdicts } from './timeVerdicts';

/**
 * Reasons that every scenario allows temporarily: a server or leader is
 * missing, or the state is not known yet.
 *
 * @internal
 */
export const ANYWHERE: readonly string[] = [
  'Healthy',
  'Healing',
  'Electing',
  'Changing',
  'StillLoading',
];

/** How recordings mark a verdict that rests on nothing. @internal */
export const UNFOUNDED = 'without evidence';

/**
 * Checks the reported statuses against a scenario's expectations. Each must be
 * on time and have evidence. No wrong reason may appear, however briefly,
 * because operators learn to ignore false alarms.
 *
 * @param slack - extra seconds allowed on a busy host.
 * @returns what was wrong, one sentence each.
 */
export function judgeVerdicts(
  { tells, may, otherwise }: Scenario,
  recording: Recording,
  slack = 0,
): string[] {
  const ways: Verdicts[] = [{ tells, may }, ...(otherwise ? [otherwise] : [])];
  const [fewest] = ways
    .map(way => complaintsOf(way, recording, slack))
    .sort((one, other) => one.length - other.length);
  return [...fewest, ...judgeLeaderLoss(recording, slack)];
}

function complaintsOf(
  { tells, may = [] }: Verdicts,
  recording: Recording,
  slack: number,
): string[] {
  const said = recording.tracks.verdict ?? [];
  const known = [...ANYWHERE, ...may, ...tells.map(({ reason }) => reason)];
  const late = timeVerdicts(tells, recording).flatMap(
    ({ reason, seconds, within = Infinity }) => {
      if (seconds === undefined) return [`${reason} was not said.`];
      return seconds > within + slack
        ? [`${reason} was said after ${seconds} s, not within ${within} s.`]
        : [];
    },
  );
  const wrong = said.flatMap((phase, at) => {
    const reason = reasonOf(phase);
    const isAgain =
      phase.value.startsWith('needs-person') &&
      said.slice(0, at).some(({ value }) => value === phase.value);
    return [
      ...(known.includes(reason)
        ? []
        : [`${reason} was said at ${phase.from} s, and is wrong.`]),
      ...(isAgain ? [`A person was asked twice for ${reason}.`] : []),
      ...(phase.value.endsWith(UNFOUNDED)
        ? [`${reason} was said at ${phase.from} s ${UNFOUNDED}.`]
        : []),
    ];
  });
  const end = said.at(-1);
  const wanted = tells.at(-1)?.reason;
  const isOther = end && wanted && reasonOf(end) !== wanted;
  return [
    ...late,
    ...wrong,
    ...(isOther ? [`It ends with ${reasonOf(end)}, not ${wanted}.`] : []),
  ];
}
