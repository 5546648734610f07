import { useEffect } from 'react';
import useLatest from 'react-use/esm/useLatest';
import { errorMessage, isUnanswered } from '../../api/errors';
import { usePoll } from '../../hooks/usePoll';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';

const POLL_MS = 3_000;

/**
 * Finds out what became of a request whose response was lost.
 *
 * @param check - Queries the backend, and acts if the request took effect. It is repeated, so it may fail.
 * @returns the text to show while the outcome is unknown.
 */
export function useLostResponse(
  error: Error | undefined,
  check: () => Promise<unknown>,
): string | undefined {
  const t = useText();
  const lost = error && isUnanswered(error) ? error : undefined;
  const attempt = useLatest(() => void check().catch(() => {}));
  useEffect(() => lost && attempt.current(), [lost, attempt]);
  usePoll(attempt.current, lost && POLL_MS);
  return (
    lost &&
    t('repair.consent.unanswered', {
      message: visibleSentence(errorMessage(lost)),
    })
  );
}
