import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { act, screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { AppBoard } from '../app/AppBoard';
import { EntityStateful } from '../entity/EntityStateful';

const plan: RepairPlanView = {
  id: 'seen',
  asOf: NOW,
  madeAt: NOW,
  expiresAt: '2026-11-22T10:12:31Z',
  guards: [
    {
      guard: 'QuorumKept',
      outcome: 'pass',
      sentence: 'It goes on.',
      evidence: [],
      command: 'consul operator raft list-peers',
    },
  ],
  survivors: [],
  steps: [
    {
      sentence: 'Delete consul-1.',
      commands: ['kubectl delete pod consul-1'],
      expects: 'It comes back.',
    },
  ],
  untouched: [],
};

describe('RepairMenu', () => {
  const server = mockServer();
  const user = userEvent.setup();

  async function choose(menu: string, item: string) {
    const backend = new FakeBackend([consulView(3)]);
    backend.repairPlan = plan;
    server.use(...backend.handlers);
    renderWithBackend(<EntityStateful />, { entity: consulEntity });
    const button = await screen.findByRole('button', { name: menu });
    // Material UI throws if a button gets the focus before its ripple has mounted.
    await waitFor(() =>
      expect(button.querySelector('[class*=MuiTouchRipple]')).not.toBeNull(),
    );
    act(() => button.focus());
    await user.keyboard('{Enter}');
    const items = await screen.findAllByRole('menuitem');
    const names = items.map(({ textContent }) => textContent);
    while (!document.activeElement?.textContent?.startsWith(item)) {
      await user.keyboard('{ArrowDown}');
    }
    await user.keyboard('{Enter}');
    const dialog = await screen.findByRole('dialog', { name: item });
    await within(dialog).findByText('Prechecks');
    return { backend, dialog, names };
  }

  it.each([
    ['upgrade&image=consul:1.21', /^Version or image/],
    ['scale&replicas=3', /^Replicas$/],
  ])(
    'opens %s with a prompt, and shows a refusal only for another value',
    async (query, label) => {
      const view = consulView(3);
      for (const { pod } of view.identities) pod!.image = 'consul:1.21';
      const backend = new FakeBackend([view]);
      backend.repairPlan = {
        ...plan,
        guards: [
          {
            ...plan.guards[0],
            guard: 'Applies',
            outcome: 'fail',
            sentence: 'Not this value.',
          },
        ],
        refusedBy: 'Applies',
        steps: [],
      };
      server.use(...backend.handlers);
      renderWithBackend(<EntityStateful />, {
        entity: consulEntity,
        path: `/?repair=${query}`,
      });
      await screen.findByText(/^Change a value/);
      expect(screen.queryByText(/Not this value/)).toBeNull();
      await user.type(
        within(screen.getByRole('dialog')).getByLabelText(label),
        '1{Enter}',
      );
      expect((await screen.findAllByText(/Not this value/))[0]).toBeVisible();
      expect(screen.getByText(plan.guards[0].command)).toBeVisible();
    },
  );

  it('restarts one pod by keyboard alone, without accepting data loss if there is none', async () => {
    const { backend, dialog, names } = await choose(
      'Actions for consul-1',
      'Delete pod consul-1 to restart it',
    );
    expect(names).toEqual(['Delete pod consul-1 to restart it…']);
    expect([...backend.plansAsked]).toEqual(['?repair=restart-pod&ordinal=1']);
    expect(dialog).toHaveTextContent('No step can lose data.');
    expect(within(dialog).queryByRole('checkbox')).toBeNull();
    expect(within(dialog).queryByLabelText(/^Name of the/)).toBeNull();
    expect(dialog).toHaveTextContent('course/consul on practice');
    await user.type(within(dialog).getByLabelText(/^Reason/), 'It hangs');
    await user.click(
      within(dialog).getByRole('button', {
        name: 'Delete pod consul-1 to restart it',
      }),
    );
    await waitFor(() =>
      expect(backend.approvals).toEqual([
        {
          request: { repair: 'restart-pod', ordinal: 1 },
          planId: 'seen',
          expiresAt: expect.any(String),
          name: 'consul',
          acceptsLoss: true,
          reason: 'It hangs',
          id: expect.any(String),
        },
      ]),
    );
  });

  it('asks for the name once the plan has an outage', async () => {
    const { backend, dialog } = await choose('Actions for consul', 'Scale');
    await user.type(within(dialog).getByLabelText(/^Reason/), 'x');
    backend.repairPlan = { ...plan, id: 'down', notes: ['The app is down.'] };
    await user.type(within(dialog).getByRole('spinbutton'), '{Backspace}0');
    expect(await within(dialog).findByLabelText(/^Name of the/)).toHaveValue(
      '',
    );
    expect(dialog).toHaveTextContent('Still required: the name.');
  });

  it.each([
    [true, 2],
    [false, 0],
  ])(
    'with other clusters %s, names the cluster of %d commands',
    async (hasOthers, hints) => {
      const view = consulView(3);
      const backend = new FakeBackend([view]);
      backend.repairPlan = {
        ...plan,
        followUp: ['Run `flux resume ks apps`.'],
      };
      server.use(...backend.handlers);
      renderWithBackend(
        <AppBoard app={view.ref} hasOtherClusters={hasOthers} />,
        { path: '/?repair=restart' },
      );
      await user.click(await screen.findByText('Show the commands'));
      expect(
        within(screen.getByRole('dialog')).queryAllByText(
          'Use the kubectl context of cluster practice.',
        ),
      ).toHaveLength(hints);
    },
  );

  it('shows the command to run a precheck manually', async () => {
    const { dialog } = await choose(
      'Actions for consul-1',
      'Delete pod consul-1 to restart it',
    );
    await user.click(within(dialog).getByText('Show 1 precheck'));
    await user.click(
      within(dialog).getByRole('button', { name: 'Check it yourself' }),
    );
    expect(dialog).toHaveTextContent('consul operator raft list-peers');
  });

  it('asks for the replica count, and shows the plan for each count', async () => {
    const { backend, dialog, names } = await choose(
      'Actions for consul',
      'Scale',
    );
    expect(names).toEqual([
      'Restart…',
      'Roll back…',
      'Scale…',
      'Expand volumes…',
    ]);
    const size = within(dialog).getByRole('spinbutton', { name: 'Replicas' });
    expect(size).toHaveValue(3);
    await user.clear(size);
    expect(size).toBeInvalid();
    await user.type(size, '5');
    await waitFor(() =>
      expect([...backend.plansAsked]).toEqual([
        '?repair=scale&replicas=3',
        '?repair=scale&replicas=5',
      ]),
    );
    await within(dialog).findByText('Prechecks');
    expect(dialog).not.toHaveTextContent('The plan has changed');
    await expectNoViolations(dialog);
    const begin = { name: 'Scale' };
    expect(within(dialog).getByRole('button', begin)).toBeVisible();
    // The field is now invalid, so it no longer matches the plan below it.
    await user.type(size, '000');
    expect(size).toBeInvalid();
    expect(within(dialog).queryByRole('button', begin)).toBeNull();
  });
});
