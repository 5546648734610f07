import { AppView } from '@stateful-apps/backstage-plugin-common';
import { act, screen, waitFor } from '@testing-library/react';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { EntityStateful } from '../entity/EntityStateful';

describe('MissingEntityLinkNotice', () => {
  const server = mockServer();

  async function show(view: AppView) {
    const backend = new FakeBackend([view]);
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<EntityStateful />, {
      entity: consulEntity,
    });
    await screen.findByRole('table', { name: 'Replicas of consul' });
    return { backend, container };
  }

  const notice = () =>
    screen.queryByText(/is not linked to component:default\/consul,/);

  it('warns that owners get no notifications until the StatefulSet is linked', async () => {
    const { backend, container } = await show(
      consulView(3, { pointedAt: ['component:default/shop'] }),
    );
    // The notice requires a further response.
    await waitFor(() => expect(notice()).toBeInTheDocument());
    // The command keeps the entities that are already linked.
    expect(
      screen.getByText(
        'kubectl -n course annotate statefulset consul --overwrite stateful-apps.io/entity=component:default/shop,component:default/consul',
      ),
    ).toBeInTheDocument();
    await expectNoViolations(container);

    await backend.streamOpened();
    const view = consulView(3, { revision: 2 });
    await act(async () => backend.send({ type: 'view', revision: 2, view }));
    await waitFor(() => expect(notice()).not.toBeInTheDocument());
  });

  it('is hidden if the StatefulSet is linked', async () => {
    await show(consulView(3));
    expect(notice()).not.toBeInTheDocument();
  });
});
