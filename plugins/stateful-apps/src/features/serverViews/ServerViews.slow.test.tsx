import { ServerViewsView } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { compareServerViews } from '@stateful-apps/engine/status';
import { FixtureName, loadFixture } from '@stateful-apps/engine/testUtils';
import { act, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { appView, consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { openTab } from '../../__testUtils__/subTabs';
import { EntityStateful } from '../entity/EntityStateful';

/** The backend's server views of a recorded cluster. */
function recorded(
  name: FixtureName,
  change: (inputs: AppInputs) => void = () => {},
): ServerViewsView {
  const inputs = loadFixture(name);
  change(inputs);
  return { ...compareServerViews(inputs), asOf: NOW };
}

describe('Views side by side', () => {
  const server = mockServer();
  const user = userEvent.setup();

  async function open(
    serverViews: ServerViewsView,
    more: Partial<FakeBackend> = {},
  ) {
    const view = consulView(3);
    const backend = new FakeBackend([view]);
    Object.assign(backend, { serverViews, ...more });
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<EntityStateful />, {
      entity: consulEntity,
    });
    await screen.findByRole('tablist');
    expect(backend.serverViewsAsked).toBe(0);
    await openTab('Raft');
    const section = await screen.findByRole('region', { name: 'Server views' });
    return { backend, container, section, view };
  }

  /** Each row as its texts, the header of the row first. */
  async function rowsOf(name: string) {
    const [, ...rows] = within(
      await screen.findByRole('table', { name }),
    ).getAllByRole('row');
    return rows.map(row => [
      within(row).getByRole('rowheader').textContent,
      ...within(row)
        .getAllByRole('cell')
        .map(cell => cell.textContent),
    ]);
  }

  it('shows gossip and Raft as each server reports them', async () => {
    const { container, section } = await open(recorded('consul-healthy'));
    expect(await rowsOf('Gossip by server')).toEqual(
      [0, 1, 2].map(ordinal => [
        `consul-headless-${ordinal} sees`,
        ...Array(3).fill('alive'),
      ]),
    );
    const names = 'consul-headless-0, consul-headless-1, consul-headless-2';
    const raft = await rowsOf('Raft by server');
    expect(raft.map(cells => cells.slice(0, 6))).toEqual([
      [
        'consul-headless-0',
        'leader',
        'consul-headless-0',
        '2',
        '28 (term 2)',
        names,
      ],
      [
        'consul-headless-1',
        'follower',
        'consul-headless-0',
        '2',
        '28 (term 2)',
        names,
      ],
      [
        'consul-headless-2',
        'follower',
        'consul-headless-0',
        '2',
        '28 (term 2)',
        names,
      ],
    ]);
    expect(section).toHaveTextContent(
      'All responding servers agree. Servers are compared with the leader, consul-headless-0.',
    );
    expect(section).toHaveTextContent('All servers agree on 1 client agent.');
    expect(section).not.toHaveTextContent('differs');
    await expectNoViolations(container);
  });

  it('marks and explains what differs, also without a leader', async () => {
    const { container, section } = await open(
      recorded('consul-quorum-lost-survivor-has-data'),
    );
    const raft = await rowsOf('Raft by server');
    expect(raft[1].slice(0, 6)).toEqual([
      'consul-1',
      'follower',
      'none',
      '0differs',
      'emptydiffers',
      'nonediffers',
    ]);
    expect(section).toHaveTextContent('There is no leader.');
    expect(
      within(section)
        .getByText(/^consul-1 and consul-2 are empty/)
        .closest('li'),
    ).toHaveTextContent(/waits until a leader adds it/);
    expect(section).toHaveTextContent(
      /Missing responsesconsul-1, consul-2: GET .*gave no answer/,
    );
    await expectNoViolations(container);
  });

  it('marks a server that is known at the address of its earlier pod', async () => {
    await open(recorded('consul-persistent-one-lost'));
    expect((await rowsOf('Gossip by server'))[0]).toEqual([
      'consul-persistent-0 sees',
      'alive',
      'aliveat 10.244.2.14differs',
      'alive',
    ]);
  });

  it('says if only one server responded, or none', async () => {
    const only = recorded('consul-healthy', inputs => {
      inputs.probes = new Map([...inputs.probes].slice(0, 1));
    });
    const { backend, section, view } = await open(only);
    expect(
      await within(section).findByText(/^Only consul-headless-\d responded/),
    ).toBeInTheDocument();
    backend.serverViews = recorded('probing-off');
    await backend.streamOpened();
    await act(async () =>
      backend.send({
        type: 'view',
        revision: 2,
        view: { ...view, revision: 2 },
      }),
    );
    expect(
      await within(section).findByText('No server responded.'),
    ).toBeInTheDocument();
    expect(section).toHaveTextContent(
      /Permission denied: cannot get pods\/proxy/,
    );
    expect(within(section).queryByRole('table')).not.toBeInTheDocument();
  });

  it('shows a load error, and retries on request', async () => {
    const { backend, section } = await open(recorded('consul-healthy'), {
      serverViewsFailure: { status: 500, name: 'Error', message: 'too busy' },
    });
    expect(await within(section).findByRole('alert')).toHaveTextContent(
      'The views could not be loaded: too busy',
    );
    backend.serverViewsFailure = undefined;
    await user.click(screen.getByRole('button', { name: 'Try again' }));
    expect(
      await within(section).findByText(/^All responding servers agree/),
    ).toBeInTheDocument();
  });

  it('is hidden for apps without server views', async () => {
    const view = appView(2, { ref: consulView(3).ref, kind: 'web' });
    server.use(...new FakeBackend([view]).handlers);
    renderWithBackend(<EntityStateful />, { entity: consulEntity });
    await screen.findByRole('tablist');
    expect(screen.queryByRole('tab', { name: 'Raft' })).toBeNull();
    expect(screen.queryByText('Server views')).not.toBeInTheDocument();
  });

  it('shows hostile names as text', async () => {
    await open(
      recorded('consul-healthy', ({ probes }) => {
        for (const probe of probes.values()) {
          if (probe.kind !== 'consul') continue;
          probe.members![0].name = '<img src=x> \u202Egnp.exe';
        }
      }),
    );
    expect(
      (await screen.findAllByText(/<img src=x> ⟨U\+202E⟩gnp/)).length,
    ).toBeGreaterThan(0);
    expect(document.querySelector('img[src="x"]')).toBeNull();
  });
});
