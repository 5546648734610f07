import { screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { EntityStateful } from './EntityStateful';
import { StatefulCard } from './StatefulCard';

const VIEWER = { permissions: ['stateful-apps.app.read'] };

describe('an entity page with limited access', () => {
  const server = mockServer();

  function show(
    backend: FakeBackend,
    access: object,
    page = <EntityStateful />,
  ) {
    server.use(
      http.get('*/access', () => HttpResponse.json(access)),
      ...backend.handlers,
    );
    renderWithBackend(page, { entity: consulEntity });
  }

  it('offers no logs to a viewer, and no link for an app with derived owners', async () => {
    show(new FakeBackend([{ ...consulView(3), entityRefs: [] }]), {
      ...VIEWER,
      ownersFrom: 'kubernetes-id',
    });
    await screen.findAllByText('Volumes');
    await waitFor(() => expect(screen.queryAllByText('Logs')).toEqual([]));
    expect(screen.queryByText(/is not linked/)).toBeNull();
  });

  it.each([
    [[], undefined, []],
    [['repair.execute', 'app.delete'], true, ['Delete']],
    [['app.create', 'app.delete'], true, ['Delete']],
    [['repair.execute', 'app.create'], undefined, []],
    [['repair.execute', 'app.create'], true, ['Change']],
    [
      ['repair.execute', 'app.create', 'app.delete'],
      undefined,
      ['Change', 'Delete'],
    ],
  ])(
    'with %j, as the creator: %s, offers %j',
    async (granted, isCreator, offered) => {
      const view = consulView(3);
      view.set.isCreated = true;
      const permissions = ['app.read', ...granted].map(
        it => `stateful-apps.${it}`,
      );
      show(new FakeBackend([view]), { permissions, isCreator });
      const menu = await screen.findByLabelText('Actions for consul');
      // The sub-tab disappears once the permissions are known.
      await waitFor(() => expect(screen.queryAllByText('Logs')).toEqual([]));
      await userEvent.click(menu);
      expect(
        screen
          .getAllByRole('menuitem')
          .flatMap(it => it.textContent?.match(/^(?:Change|Delete)/) ?? []),
      ).toEqual(offered);
    },
  );

  it('names an owner that the catalog lacks, and one without members', async () => {
    show(new FakeBackend([consulView(3)]), {
      ...VIEWER,
      missingOwners: {
        owners: [
          {
            owner: 'group:default/shop',
            namedIn: 'statefulApps.ownership.namespaces',
          },
          { owner: 'group:default/dba', namedIn: 'a file', hasNoMembers: true },
        ],
        alertsGoTo: 'administrators',
      },
    });
    expect(
      (
        await screen.findByText(
          'The owner group:default/shop is not in the catalog. Correct it in statefulApps.ownership.namespaces.',
        )
      ).parentElement,
    ).toHaveTextContent(
      /dba has no members.* in a file.*the administrators get/,
    );
  });

  it('gives one notice and one command for all RBAC denials', async () => {
    const view = consulView(3);
    view.notLive = (['nodes', 'events'] as const).map(resource => ({
      resource,
      state: 'forbidden',
      since: view.asOf,
    }));
    show(new FakeBackend([view]), VIEWER);
    expect(await screen.findByText(/^Permission denied/)).toHaveTextContent(
      /list nodes, events.*connect.mjs --cluster/,
    );
  });

  it('does not claim that a hidden StatefulSet or cluster is missing', async () => {
    show(new FakeBackend([], { clusters: [] }), { permissions: [] });
    await screen.findByText(/the StatefulSet may exist/);
    expect(screen.queryByText(/no cluster is configured/)).toBeNull();
  });

  it('says that only some namespaces are watched', async () => {
    show(
      new FakeBackend([], {
        clusters: [
          { name: 'prod', state: 'live', notLive: [], isLimited: true },
        ],
      }),
      VIEWER,
    );
    expect(await screen.findByText(/Only some namespaces/)).toHaveTextContent(
      '--cluster prod --read-all',
    );
  });

  it.each([
    [[], /No StatefulSet found/, 1],
    [[consulView(3)], /Tolerates/, 2],
  ])(
    'hides the card on request, only if it is empty (%#)',
    async (views, text, cards) => {
      show(
        new FakeBackend(views),
        VIEWER,
        <>
          <StatefulCard />
          <StatefulCard hideIfEmpty />
        </>,
      );
      expect(await screen.findAllByText(text)).toHaveLength(cards);
    },
  );
});
