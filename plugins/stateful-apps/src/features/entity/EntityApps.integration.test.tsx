import { registerMswTestHooks } from '@backstage/frontend-test-utils';
import { fireEvent, screen } from '@testing-library/react';
import { setupServer } from 'msw/node';
import { useState } from 'react';
import { appList } from '../../__testUtils__/appList';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { namedApp } from '../../__testUtils__/namedApp';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { EntityApps } from './EntityApps';

describe('EntityApps', () => {
  const server = setupServer();
  registerMswTestHooks(server);

  it('keeps the order when another app gets worse', async () => {
    const before = [namedApp('store'), namedApp('queue')];
    const { verdict } = before[1];
    const worse = { ...verdict, state: 'needs-person' as const };
    const after = [
      before[0],
      namedApp('queue', { verdict: worse }),
      namedApp('cache'),
    ];
    server.use(...new FakeBackend(after).handlers);

    function Changing() {
      const [list, setList] = useState(appList(before));
      return (
        <>
          <button type="button" onClick={() => setList(appList(after))}>
            Time passes
          </button>
          <EntityApps list={list} entityRef="component:default/store" />
        </>
      );
    }
    const names = () =>
      screen
        .getAllByRole('button', { name: /^(store|queue|cache) / })
        .map(({ textContent }) => /^\w+/.exec(textContent!)?.[0]);

    renderWithBackend(<Changing />);
    const read = await screen.findByRole('button', { name: /^store / });
    read.focus();
    expect(appList(after).items[0].id).toMatch(/queue$/);
    fireEvent.click(screen.getByRole('button', { name: 'Time passes' }));
    expect(await screen.findByText('3 stateful apps')).toBeInTheDocument();
    expect(names()).toEqual(['store', 'queue', 'cache']);
    expect(read).toHaveFocus();
  });
});
