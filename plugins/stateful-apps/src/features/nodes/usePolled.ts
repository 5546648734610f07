import { DependencyList, useState } from 'react';
import useAsyncRetry from 'react-use/esm/useAsyncRetry';
import { QueryResult } from '../../hooks/useAppQuery';
import { usePoll } from '../../hooks/usePoll';

const POLL_MS = 15_000;

/** Loads a value again and again while the page is visible, because each drain of an upgrade changes the answers. */
export function usePolled<T>(
  load: () => Promise<T | undefined>,
  dependencies: DependencyList,
  isPaused = false,
): QueryResult<T> {
  // eslint-disable-next-line react-hooks/exhaustive-deps -- the caller lists the dependencies
  const { loading, ...answer } = useAsyncRetry(load, dependencies);
  // A failed reload leaves the last value on the page, below its error.
  const [last, setLast] = useState(answer.value);
  if (answer.value && answer.value !== last) setLast(answer.value);
  usePoll(answer.retry, loading || isPaused ? undefined : POLL_MS);
  return { ...answer, value: last, isLoading: loading };
}
