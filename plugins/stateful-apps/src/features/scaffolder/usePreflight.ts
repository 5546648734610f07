import { useApi } from '@backstage/core-plugin-api';
import { PreflightReport } from '@stateful-apps/backstage-plugin-common';
import { useCallback, useEffect, useState } from 'react';
import { statefulAppsApiRef } from '../../api';
import { readRequest } from './readRequest';
import { PreflightOptions } from './values';

/** How far looking at the cluster has come. */
export type PreflightState =
  | { status: 'running' }
  | { status: 'invalid'; problems: string[] }
  | { status: 'failed'; error: Error }
  | { status: 'done'; report: PreflightReport };

/** Looks whether what the form asks for can be created, again whenever that changes. */
export function usePreflight(
  options: PreflightOptions,
  data: unknown,
): { state: PreflightState; again: () => void } {
  const api = useApi(statefulAppsApiRef);
  const [state, setState] = useState<PreflightState>({ status: 'running' });
  const [turn, setTurn] = useState(0);
  // The form gives new objects with each of its changes, most of them equal.
  const question = JSON.stringify({ options, data });

  useEffect(() => {
    const abort = new AbortController();
    const asked = JSON.parse(question);
    setState({ status: 'running' });
    const look = async (): Promise<PreflightState> => {
      let request;
      try {
        request = readRequest(asked.options, asked.data);
      } catch (error) {
        return {
          status: 'invalid',
          problems: (error as Error).message.split('\n'),
        };
      }
      const { signal } = abort;
      return {
        status: 'done',
        report: await api.preflight(request, { signal }),
      };
    };
    look()
      .catch((error): PreflightState => ({ status: 'failed', error }))
      .then(next => {
        if (!abort.signal.aborted) setState(next);
      });
    return () => abort.abort();
  }, [api, question, turn]);

  const again = useCallback(() => setTurn(current => current + 1), []);
  return { state, again };
}
