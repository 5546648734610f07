import { fireEvent, screen } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { useState } from 'react';
import { Route, Routes } from 'react-router-dom';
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
    server.use(
      http.get('*/apps/staging/*', () =>
        HttpResponse.json({}, { status: 404 }),
      ),
    );
    expect(
      await screen.findByRole('link', { name: 'Open that app.' }),
    ).toHaveAttribute(
      'href',
      '/stateful-apps/staging/course/store?app=staging/course/store',
    );
    expect(screen.queryByRole('article')).toBeNull();
  });

  it("opens the app's own page if the entity lists only another", async () => {
    const [listed, linked] = [namedApp('queue'), namedApp('store')];
    const backend = new FakeBackend([listed, linked]);
    backend.list = appList([listed]);
    server.use(...backend.handlers);
    const { id } = appList([linked]).items[0];
    renderWithBackend(
      <Routes>
        <Route path="/" element={<EntityStateful />} />
        <Route path={`/stateful-apps/${id}`} element={<p>Own page</p>} />
      </Routes>,
      { entity: consulEntity, path: `/?app=${id}` },
    );
    expect(await screen.findByText('Own page')).toBeInTheDocument();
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
