import { useApi } from '@backstage/core-plugin-api';
import { PreflightReport } from '@stateful-apps/backstage-plugin-common';
import { useCallback, useEffect, useState } from 'react';
import { statefulAppsApiRef } from '../../api';
import { readRequest } from './readRequest';
import { PreflightOptions } from './values';

/** The state of the preflight checks. */
export type PreflightState =
  | { status: 'running' }
  | { status: 'invalid'; problems: string[] }
  | { status: 'failed'; error: Error }
  | { status: 'done'; report: PreflightReport };

/**
 * Runs the preflight checks for the form data, and again whenever it changes.
 */
export function usePreflight(
  options: PreflightOptions,
  data: unknown,
): { state: PreflightState; again: () => void } {
  const api = useApi(statefulAppsApiRef);
  const [state, setState] = useState<PreflightState>({ status: 'running' });
  const [turn, setTurn] = useState(0);
  // The form creates new, mostly equal objects on each change, so compare as
  // JSON.
  const inputJson = JSON.stringify({ options, data });

  useEffect(() => {
    const abort = new AbortController();
    const input = JSON.parse(inputJson);
    setState({ status: 'running' });
    const check = async (): Promise<PreflightState> => {
      let request;
      try {
        request = readRequest(input.options, input.data);
      } catch (error) {
        return {
          status: 'invalid',
          problems: (error as Error).message
            .split('\n')
            .map(line =>
              line.replace(
                /^[\w.]+(?=: )/,
                path => input.options.labels?.[path] ?? path,
              ),
            ),
        };
      }
      const { signal } = abort;
      return {
        status: 'done',
        report: await api.preflight(request, { signal }),
      };
    };
    check()
      .catch((error): PreflightState => ({ status: 'failed', error }))
      .then(next => {
        if (!abort.signal.aborted) setState(next);
      });
    return () => abort.abort();
  }, [api, inputJson, turn]);

  const again = useCallback(() => setTurn(current => current + 1), []);
  return { state, again };
}
