import { act, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { appView, consulView } from '../../__testUtils__/appView';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { FleetRoutes } from './FleetRoutes';

describe('AppPage', () => {
  const server = mockServer();

  const orphan = appView(2, {
    ref: { cluster: 'east/1', namespace: 'course', name: 'orphan' },
    entityRefs: [],
  });

  function show(path: string) {
    const backend = new FakeBackend([orphan, consulView(3)]);
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<FleetRoutes />, { path });
    return { backend, container };
  }

  it('leads from an unknown path to the list', async () => {
    show('/foo');
    const alert = await screen.findByRole('alert');
    expect(alert).toHaveTextContent('This page does not exist.');
    await userEvent.click(within(alert).getByRole('link'));
    expect(
      await screen.findByRole('table', { name: 'Stateful apps' }),
    ).toBeVisible();
  });

  it('opens from the row of an app without an entity, and links back', async () => {
    const { container } = show('/');
    const name = await screen.findByRole('rowheader', { name: /^orphan / });
    expect(name).toHaveTextContent('course on east/1');
    await userEvent.click(within(name).getByRole('link'));
    expect(
      await screen.findByRole('table', { name: 'Replicas of orphan' }),
    ).toBeInTheDocument();
    expect(screen.queryByText(/stateful-apps.io\/statefulset/)).toBeNull();
    await userEvent.click(
      screen.getByRole('button', { name: 'Link an entity' }),
    );
    expect(
      screen.getByText('stateful-apps.io/statefulset: east/1/course/orphan'),
    ).toBeInTheDocument();
    expect(
      screen.getByRole('button', { name: /links an entity to orphan/ }),
    ).toBeInTheDocument();
    expect(
      screen.getByText('stateful-apps.io/entity: component.<namespace>.<name>'),
    ).toBeInTheDocument();
    await expectNoViolations(container);

    await userEvent.click(
      screen.getByRole('link', { name: 'All stateful apps' }),
    );
    expect(
      await screen.findByRole('table', { name: 'Stateful apps' }),
    ).toBeInTheDocument();
  });

  it('shows the app that the URL names', async () => {
    const { backend } = show('/east%2F1/course/orphan');
    await screen.findByRole('table', { name: 'Replicas of orphan' });
    await backend.streamOpened();
    expect(backend.streamsAsked[0]).toMatch(
      /apps\/east%2F1\/course\/orphan\/events/,
    );
  });

  it('names the entity of an app, even if the stream omits it', async () => {
    const { backend } = show('/practice/course/consul');
    await screen.findByRole('table', { name: 'Replicas of consul' });
    await backend.streamOpened();
    const view = consulView(3, { revision: 2, entityRefs: [] });
    view.identities[1].sentence = 'consul-1 is coming back.';
    view.identities[1].state = 'healing';
    await act(async () => backend.send({ type: 'view', revision: 2, view }));
    await screen.findByText('consul-1 is coming back.');
    expect(screen.getByRole('link', { name: 'consul' })).toHaveAttribute(
      'href',
      '/catalog/default/component/consul',
    );
    expect(
      screen.queryByRole('button', { name: 'Link an entity' }),
    ).not.toBeInTheDocument();
  });

  it('says why there is no board', async () => {
    server.use(
      http.get('*/apps/practice/course/typo', () =>
        HttpResponse.json(
          {
            error: {
              name: 'NotFoundError',
              message: 'There is no StatefulSet typo in namespace course.',
            },
            response: { statusCode: 404 },
          },
          { status: 404 },
        ),
      ),
      ...new FakeBackend([]).handlers,
    );
    const { container } = renderWithBackend(<FleetRoutes />, {
      path: '/practice/course/typo',
    });
    expect(await screen.findByRole('alert')).toHaveTextContent(
      /typo was not found.*There is no StatefulSet typo in namespace course/,
    );
    await expectNoViolations(container);
  });
});
