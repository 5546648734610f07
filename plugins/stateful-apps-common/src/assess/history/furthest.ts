import { RaftMark } from '../../model';
import { isAhead } from './isAhead';

type LogEnd = Pick<RaftMark, 'lastTerm' | 'lastIndex'>;

/** The one whose log is furthest ahead. @internal */
export function mostUpToDate<T extends { mark: LogEnd }>(
  answers: readonly T[],
): T | undefined {
  return answers.reduce<T | undefined>(
    (best, answer) =>
      best && !isAhead(answer.mark, best.mark) ? best : answer,
    undefined,
  );
}
