import { useApi } from '@backstage/core-plugin-api';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { useRef, useState } from 'react';
import useAsyncRetry from 'react-use/esm/useAsyncRetry';
import { StatefulAppsApi, statefulAppsApiRef } from '../api';

/** What is loaded about an app when somebody asks for it. */
export interface QueryResult<TValue> {
  value?: TValue;
  error?: Error;
  isLoading: boolean;
  retry(): void;
}

/**
 * Asks about an app, and again whenever `mark` changes. When that fails, the
 * last answer stays beside the error.
 *
 * @param ask - stays the same function from one rendering to the next.
 */
export function useAppQuery<TValue>(
  app: AppRef,
  mark: string | number,
  ask: (api: StatefulAppsApi, app: AppRef) => Promise<TValue>,
): QueryResult<TValue> {
  const api = useApi(statefulAppsApiRef);
  const { cluster, namespace, name } = app;
  const key = `${cluster}/${namespace}/${name}`;
  const [last, setLast] = useState<{
    key: string;
    turn: number;
    value: TValue;
  }>();
  const asked = useRef(0);
  const { error, loading, retry } = useAsyncRetry(async () => {
    asked.current += 1;
    const turn = asked.current;
    const value = await ask(api, { cluster, namespace, name });
    // A slow answer may come after that to a later question; until that is there, it is the newest.
    setLast(known =>
      turn > (known?.turn ?? 0) ? { key, turn, value } : known,
    );
  }, [api, ask, cluster, namespace, name, mark]);
  return {
    ...(last?.key === key && { value: last.value }),
    error,
    isLoading: loading,
    retry,
  };
}
