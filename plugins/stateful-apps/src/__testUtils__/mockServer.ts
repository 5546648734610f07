import { registerMswTestHooks } from '@backstage/frontend-test-utils';
import { cleanup } from '@testing-library/react';
import { setupServer } from 'msw/node';

/** An msw server for the enclosing `describe`. Each test starts without handlers. */
export function mockServer(): ReturnType<typeof setupServer> {
  const server = setupServer();
  // Unmounting runs pending effects. Their requests must arrive before the
  // handlers are reset, or msw reports them as unhandled.
  afterEach(() => {
    cleanup();
    return new Promise(resolve => setTimeout(resolve));
  });
  registerMswTestHooks(server);
  return server;
}
