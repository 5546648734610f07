import { fireEvent, screen } from '@testing-library/react';
import { useState } from 'react';
import { appList } from '../../__testUtils__/appList';
import { consulEntity } from '../../__testUtils__/entity';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { namedApp } from '../../__testUtils__/namedApp';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { EntityApps } from './EntityApps';
import { EntityStateful } from './EntityStateful';

describe('EntityApps', () => {
  const server = mockServer();

  function follow(id) {
    server.use(
      ...new FakeBackend([namedApp('queue'), namedApp('store')]).handlers,
    );
    renderWithBackend(<EntityStateful />, {
      entity: consulEntity,
      path: `/?app=${id}`,
    });
  }

  it.each(['queue', 'store'])('opens only the linked app %s', async name => {
    follow(appList([namedApp(name)]).items[0].id);
    expect(
      await screen.findByRole('link', { current: true }),
    ).toHaveTextContent(name);
    expect(await screen.findByRole('heading', { level: 2 })).toHaveTextContent(
      name,
    );
  });

  it('opens no other app if the linked one is not listed', async () => {
    follow('staging/course/store');
    expect(
      await screen.findByRole('link', { name: 'Open that app.' }),
    ).toHaveAttribute(
      'href',
      '/stateful-apps/staging/course/store?app=staging/course/store',
    );
    expect(screen.queryByRole('article')).toBeNull();
  });

  it('keeps the selection when another app gets worse', async () => {
    const before = [namedApp('store')];
    const { verdict } = before[0];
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
    renderWithBackend(<Changing />);
    await screen.findByRole('article');
    expect(appList(after).items[0].id).toMatch(/queue$/);
    fireEvent.click(screen.getByRole('button', { name: 'Time passes' }));
    expect(
      await screen.findByRole('link', { name: /queue Action required/ }),
    ).not.toHaveAttribute('aria-current');
    expect(screen.getByRole('link', { current: true })).toHaveTextContent(
      'store',
    );
  });
});
