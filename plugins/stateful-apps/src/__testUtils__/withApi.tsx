import { TestApiProvider } from '@backstage/test-utils';
import { ReactNode } from 'react';
import { StatefulAppsApi, statefulAppsApiRef } from '../api';

/** Wraps a hook in an API that has only the given methods. */
export function withApi(api: Partial<StatefulAppsApi>) {
  return function Wrapper({ children }: { children: ReactNode }) {
    return (
      <TestApiProvider apis={[[statefulAppsApiRef, api]]}>
        {children}
      </TestApiProvider>
    );
  };
}
