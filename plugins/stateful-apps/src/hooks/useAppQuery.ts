import { useApi } from '@backstage/core-plugin-api';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { useRef, useState } from 'react';
import useAsyncRetry from 'react-use/esm/useAsyncRetry';
import { StatefulAppsApi, statefulAppsApiRef } from '../api';

/** The state of a request about an app. */
export interface QueryResult<TValue> {
  value?: TValue;
  error?: Error;
  isLoading: boolean;
  retry(): void;
}

/**
 * Loads data about an app, and reloads it whenever `mark` changes. If a reload
 * fails, the last value is returned with the error.
 *
 * @param load - Must be stable across renders.
 */
export function useAppQuery<TValue>(
  app: AppRef,
  mark: string | number,
  load: (api: StatefulAppsApi, app: AppRef) => Promise<TValue>,
): QueryResult<TValue> {
  const api = useApi(statefulAppsApiRef);
  const { cluster, namespace, name } = app;
  const key = `${cluster}/${namespace}/${name}`;
  const [last, setLast] = useState<{
    key: string;
    turn: number;
    value: TValue;
  }>();
  const requestCount = useRef(0);
  const { error, loading, retry } = useAsyncRetry(async () => {
    requestCount.current += 1;
    const turn = requestCount.current;
    const value = await load(api, { cluster, namespace, name });
    // Responses can arrive out of order. Keep the response to the latest
    // request.
    setLast(known =>
      turn > (known?.turn ?? 0) ? { key, turn, value } : known,
    );
  }, [api, load, cluster, namespace, name, mark]);
  return {
    ...(last?.key === key && { value: last.value }),
    error,
    isLoading: loading,
    retry,
  };
}
