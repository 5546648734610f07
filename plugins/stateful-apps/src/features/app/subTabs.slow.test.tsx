import { screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { appView, consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { consulQuorumLost } from '../../__testUtils__/scenes';
import { EntityStateful } from '../entity/EntityStateful';
import { Fleet } from '../fleet/Fleet';
import { writeOpenRepair } from '../operations/useOpenRepair';

const server = mockServer();

function show(views, path = '/', element = <EntityStateful />) {
  const backend = new FakeBackend(views);
  server.use(...backend.handlers);
  const { container } = renderWithBackend(element, {
    entity: consulEntity,
    path,
  });
  return { backend, container };
}

const selected = async () =>
  (await screen.findAllByRole('tab', { selected: true })).map(
    ({ textContent }) => textContent,
  );

describe('sub-tabs', () => {
  it.each([
    ['/?tab=%20Volumes', 'Volumes'],
    ['/?tab=backups', 'Protection'],
    ['/?tab=nonsense', 'Overview'],
    ['/?tab=raft', 'Overview'],
  ])('of an app without Raft: %s selects %s', async (path, tab) => {
    show([appView(2)], path);
    expect(await selected()).toEqual([tab]);
  });

  it('keep the status, its reason code and the voters in view', async () => {
    const { container } = show([consulQuorumLost()], '/?tab=volumes&range=7d');
    expect(
      await screen.findByRole('link', { name: /^QuorumLost/ }),
    ).toHaveAttribute(
      'href',
      '/?tab=volumes&range=7d&manual=failure-modes#quorumlost',
    );
    expect(
      screen.getByRole('link', {
        name: 'Quorum: 1 of 3 voters, no leader',
      }),
    ).toHaveAttribute('href', '/?tab=raft&range=7d');
    await expectNoViolations(container);
  });

  it('stay open in another app, which gets no repair', async () => {
    show(
      [appView(2), consulQuorumLost()],
      '/?app=practice%2Fcourse%2Fstore&tab=config&repair=run-1',
    );
    const other = await screen.findByRole('link', { name: /^practice consul/ });
    expect(other).toHaveAttribute(
      'href',
      '/?app=practice%2Fcourse%2Fconsul&tab=config',
    );
    await userEvent.click(other);
    await screen.findByRole('tablist', { name: 'Views of consul' });
    expect(await selected()).toEqual(['Config']);
  });

  it('hide the logs of an app for which the permission is denied', async () => {
    const ref = { ...consulView(3).ref, name: 'private' };
    const views = [consulView(3), appView(2, { ref })];
    server.use(...new FakeBackend(views).handlers);
    server.use(
      http.get('*/access', ({ request }) =>
        request.url.endsWith('private')
          ? HttpResponse.json({ permissions: ['stateful-apps.app.read'] })
          : undefined,
      ),
    );
    renderWithBackend(<EntityStateful />, {
      entity: consulEntity,
      path: '/?app=practice%2Fcourse%2Fprivate',
      authorize: ({ permission, resourceRef }) =>
        permission.name === 'stateful-apps.diagnostics.read' &&
        resourceRef === 'practice/course/private'
          ? 'DENY'
          : 'ALLOW',
    });
    const denied = within(
      (await screen.findByLabelText('Views of private')).closest('article'),
    );
    // Covers the sub-tab and the button of each replica.
    await waitFor(() => expect(denied.queryAllByText('Logs')).toEqual([]));
    expect(denied.getAllByText('YAML')).toHaveLength(2);
    await userEvent.click(
      screen.getByRole('link', { name: /^practice consul/ }),
    );
    await waitFor(() => expect(screen.getAllByText('Logs')).toHaveLength(4));
  });

  it('stay open when a repair is closed or opened', () => {
    const url = new URLSearchParams('app=c/n/a&tab=raft&repair=quorum');
    const ref = name => ({ cluster: 'c', namespace: 'n', name });
    const write = (name, open) =>
      Object.fromEntries(writeOpenRepair(url, ref(name), open));
    expect(write('a', undefined)).toEqual({ app: 'c/n/a', tab: 'raft' });
    expect(write('b', { id: '1' })).toEqual({
      app: 'c/n/b',
      tab: 'raft',
      repair: '1',
    });
  });
});

describe('the fleet page', () => {
  it('sorts by a column and keeps the focus there, and filters by protection', async () => {
    const { backend } = show(
      [
        consulView(3, {
          protection: {
            state: 'unprotected',
            reason: 'No schedule.',
            isSchedulable: true,
          },
        }),
      ],
      '/',
      <Fleet />,
    );
    const asked = () => Object.fromEntries(backend.listsAsked.at(-1));
    const header = await screen.findByRole('button', { name: 'Protection' });
    expect(screen.getByTitle('No schedule.').closest('td')).toHaveTextContent(
      'Unprotected',
    );
    expect(
      screen.getByRole('button', { name: /^Set a schedule/ }),
    ).toBeVisible();
    await userEvent.click(header);
    await screen.findByRole('table', { busy: false });
    expect(asked()).toEqual({ sort: 'protection', limit: '50' });
    expect(header).toHaveFocus();
    await userEvent.click(header);
    expect(header.closest('th')).toHaveAttribute('aria-sort', 'descending');
    await userEvent.click(screen.getByRole('button', { name: 'Filters' }));
    await userEvent.click(
      screen.getByRole('button', { name: 'Protection any' }),
    );
    await userEvent.click(
      screen.getByRole('option', { name: 'Not protected' }),
    );
    await screen.findByRole('table', { busy: false });
    expect(asked()).toMatchObject({ sort: 'protection', order: 'desc' });
    expect(backend.listsAsked.at(-1).getAll('protection')).toEqual([
      'failing',
      'unprotected',
      'local',
      'unknown',
    ]);
  });
});
