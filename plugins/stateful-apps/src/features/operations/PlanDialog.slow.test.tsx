import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { planRepair } from '@stateful-apps/engine/operations';
import {
  approvedRun,
  loadFixture,
  onEmptyDir,
  quorumLostInputs,
} from '@stateful-apps/engine/testUtils';
import { act, screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { EntityStateful } from '../entity/EntityStateful';

const EARLIER = '2026-11-22T10:01:31Z';
const LATER = '2026-11-22T10:12:31Z';

function planOf(
  inputs: AppInputs,
  more: Partial<RepairPlanView> = {},
): RepairPlanView {
  const plan = planRepair(inputs)!;
  const times = { asOf: NOW, madeAt: NOW, expiresAt: LATER };
  return { ...plan, id: 'seen', ...times, ...more };
}

describe('the plan of a repair', () => {
  const server = mockServer();
  const user = userEvent.setup();

  const view = consulView(3, {
    verdict: {
      state: 'needs-person',
      reason: 'QuorumLost',
      sentence: 'Quorum is lost.',
      evidence: [],
    },
  });

  async function open(options: Partial<FakeBackend> = {}) {
    const backend = Object.assign(new FakeBackend([view]), {
      repairPlan: planOf(quorumLostInputs()),
      ...options,
    });
    server.use(...backend.handlers);
    renderWithBackend(<EntityStateful />, { entity: consulEntity });
    await user.click(
      await screen.findByRole('button', { name: /^Review the repair/ }),
    );
    const dialog = await screen.findByRole('dialog', {
      name: 'Recover from quorum loss',
    });
    await within(dialog).findByText('Prechecks');
    return { backend, dialog };
  }

  const approveButton = (dialog: HTMLElement) =>
    within(dialog).getByRole('button', { name: 'Recover from quorum loss' });
  const type = (name: RegExp, text: string) =>
    user.type(screen.getByLabelText(name), text);

  it('is opened by a button that only offers a review', async () => {
    const { dialog } = await open();
    expect(
      screen.getByRole('button', { name: /^Review the repair/, hidden: true }),
    ).toHaveTextContent('Review the repair…');
    expect(dialog).toHaveTextContent(
      /All prechecks passed.Do not delete or restart consul-0.*The data of consul-0 is kept.*Reason.*Steps.*Prechecks/,
    );
    expect(dialog).not.toHaveTextContent(/: passed|index/);
    await user.click(within(dialog).getByText('Evidence (1)'));
    await user.click(within(dialog).getByText('Show 6 prechecks'));
    expect(dialog).toHaveTextContent(
      'Excluded servers cannot restart with their old data: passed.',
    );
    expect(dialog).toHaveTextContent('index 40 of term 2');
    expect(dialog).toHaveTextContent('Point of no return: you cannot cancel');
    expect(dialog).toHaveTextContent(/plan expires in (10:00|9:\d\d)/);
    expect(dialog).not.toHaveTextContent(/snapshot save/);
    await user.click(
      within(dialog).getByRole('button', { name: 'Show the commands' }),
    );
    expect(dialog).toHaveTextContent(/kubectl -n \S+ exec consul-0/);
    await expectNoViolations(dialog);
  });

  it('starts only once each risk is accepted', async () => {
    const risks = [
      { code: 'MajorityRemoved', sentence: 'Writes may stop.' },
      { code: 'PendingRevision', sentence: 'The template has changed.' },
    ];
    const repairPlan = planOf(quorumLostInputs(), {
      risks: [...risks, { code: 'FieldManaged', sentence: 'Helm reverts it.' }],
      loss: undefined,
      notes: ['The app is down.'],
    });
    const approve = jest.fn(() => approvedRun(repairPlan));
    const { backend, dialog } = await open({ repairPlan, approve });
    expect(dialog).toHaveTextContent('The app is down.');
    expect(dialog).toHaveTextContent('To do afterwardsHelm reverts it.');
    expect(dialog).not.toHaveTextContent('no step can lose data');
    await type(/^Name of the/, 'consul');
    await type(/^Reason/, 'Cost');
    for (const { sentence: name } of risks) {
      expect(approveButton(dialog)).toBeDisabled();
      await user.click(within(dialog).getByRole('checkbox', { name }));
    }
    await expectNoViolations(dialog);
    await user.click(approveButton(dialog));
    await waitFor(() => expect(approve).toHaveBeenCalled());
    expect(backend.approvals).toMatchObject([
      { acceptsRisks: ['MajorityRemoved', 'PendingRevision', 'FieldManaged'] },
    ]);
  });

  it('starts once the data loss is accepted, the name typed and a reason given', async () => {
    const { backend, dialog } = await open({
      approve: () => approvedRun(planOf(quorumLostInputs())),
    });
    expect(approveButton(dialog)).toBeDisabled();
    expect(dialog).toHaveTextContent(
      'Still required: your acceptance of the data loss, the name, a reason.',
    );
    await user.click(
      within(dialog).getByRole('checkbox', { name: 'I accept this data loss' }),
    );
    await type(/^Name of the/, 'consu');
    await type(/^Reason/, 'Two nodes were lost');
    expect(approveButton(dialog)).toBeDisabled();
    expect(dialog).toHaveTextContent('Still required: the name.');
    await type(/^Name of the/, 'l');
    await user.click(approveButton(dialog));
    await waitFor(() => expect(backend.approvals).toHaveLength(1));
    expect(backend.approvals).toEqual([
      {
        id: expect.stringMatching(/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/),
        request: { repair: 'quorum' },
        planId: 'seen',
        expiresAt: expect.any(String),
        name: 'consul',
        acceptsLoss: true,
        reason: 'Two nodes were lost',
      },
    ]);
  });

  it('requires a separate acceptance of stale data', async () => {
    const highest = { lastTerm: 3, lastIndex: 50, nodeId: 'lost', ordinal: 1 };
    const raft = { highest: { ...highest, at: NOW }, servers: [] };
    const repairPlan = planOf(onEmptyDir({ ...quorumLostInputs(), raft }));
    const { backend, dialog } = await open({
      repairPlan,
      approve: () => approvedRun(repairPlan),
    });
    await user.click(
      within(dialog).getByRole('checkbox', { name: 'I accept this data loss' }),
    );
    await type(/^Name of the/, 'consul');
    await type(/^Reason/, 'Two nodes were lost');
    expect(approveButton(dialog)).toBeDisabled();
    expect(dialog).toHaveTextContent(
      'Still required: your acceptance of stale data.',
    );
    await user.click(
      within(dialog).getByRole('checkbox', {
        name: 'I accept stale data: consul-0 lacks writes of a later leader',
      }),
    );
    await user.click(approveButton(dialog));
    await waitFor(() => expect(backend.approvals).toHaveLength(1));
    expect(backend.approvals).toMatchObject([
      { acceptsLoss: true, acceptsStaleSurvivor: true },
    ]);
  });

  it('shows a refusal, keeps the input, and links to the running repair', async () => {
    const message = 'A repair by user:default/bob runs already.';
    const running = approvedRun(planOf(quorumLostInputs()), { id: 'bobs' });
    const { backend, dialog } = await open({
      approvalFailure: {
        ...{ status: 409, name: 'ConflictError', message },
        repair: { id: running.id },
      },
    });
    await user.click(within(dialog).getByRole('checkbox'));
    await type(/^Name of the/, 'consul');
    await type(/^Reason/, 'x');
    await user.click(approveButton(dialog));
    expect(
      await within(dialog).findByText(
        `The operation did not start: ${message}`,
      ),
    ).toBeInTheDocument();
    expect(approveButton(dialog)).toBeEnabled();
    backend.repairs = { repairs: [running] };
    await user.click(
      within(dialog).getByRole('link', { name: 'View progress' }),
    );
    const panel = await screen.findByRole('region', { name: 'Operation' });
    await within(panel).findByText('Recover from quorum loss');
  });

  it('retries an approval with the same ID if no response arrived', async () => {
    const { backend, dialog } = await open({
      approvalFailure: { status: 502, name: 'Error', message: 'Bad gateway' },
    });
    await user.click(within(dialog).getByRole('checkbox'));
    await type(/^Name of the/, 'consul');
    await type(/^Reason/, 'x');
    await user.click(approveButton(dialog));
    await within(dialog).findByText(/outcome is unknown.*Cause: Bad gateway/);
    await user.click(approveButton(dialog));
    await waitFor(() => expect(backend.approvals).toHaveLength(2));
    const [first, second] = backend.approvals;
    expect(second).toEqual(first);
  });

  it('shows the run that started although its response was lost', async () => {
    const { backend, dialog } = await open();
    server.use(
      http.post('*/repairs', async ({ request }) => {
        const { id } = await request.json();
        const run = approvedRun(planOf(quorumLostInputs()), { id });
        backend.repairs = { repairs: [run] };
        return HttpResponse.error();
      }),
    );
    await user.click(within(dialog).getByRole('checkbox'));
    await type(/^Name of the/, 'consul');
    await type(/^Reason/, 'x');
    await user.click(approveButton(dialog));
    const panel = await screen.findByRole('region', { name: 'Operation' });
    expect(
      await within(panel).findByText('Recover from quorum loss'),
    ).toBeVisible();
  });

  it('reports a changed plan, whose data loss must be accepted again', async () => {
    const { backend, dialog } = await open();
    await user.click(within(dialog).getByRole('checkbox'));
    const another = planOf(onEmptyDir(quorumLostInputs()), { id: 'another' });
    backend.repairPlan = another;
    await backend.streamOpened();
    await act(async () =>
      backend.send({
        type: 'view',
        revision: 2,
        view: { ...view, revision: 2 },
      }),
    );
    expect(
      await within(dialog).findByText(/The plan has changed/),
    ).toBeInTheDocument();
    expect(dialog).toHaveTextContent('The data is on volumes that survive');
    expect(within(dialog).getByRole('checkbox')).not.toBeChecked();
  });

  it('cannot be approved after it expires, until it is refreshed', async () => {
    const { backend, dialog } = await open({
      repairPlan: planOf(quorumLostInputs(), { expiresAt: EARLIER }),
    });
    expect(
      await within(dialog).findByText(/The plan has expired/),
    ).toBeVisible();
    expect(approveButton(dialog)).toBeDisabled();
    // The same plan ID with different text, so that the test can see it arrive.
    backend.repairPlan = planOf(onEmptyDir(quorumLostInputs()));
    await backend.streamOpened();
    await act(async () =>
      backend.send({
        type: 'view',
        revision: 2,
        view: { ...view, revision: 2 },
      }),
    );
    await waitFor(() =>
      expect(dialog).toHaveTextContent('The data is on volumes that survive'),
    );
    expect(dialog).toHaveTextContent('The plan has expired');
    await user.click(
      within(dialog).getByRole('button', { name: 'Refresh the plan' }),
    );
    expect(await within(dialog).findByText(/Still required/)).toBeVisible();
  });

  it('names the failed precheck, and shows no approval form', async () => {
    // Without a history, it is unknown where the lost servers ran.
    const inputs = loadFixture('consul-quorum-lost-survivor-has-data');
    const { dialog } = await open({ repairPlan: planOf(inputs) });
    expect(within(dialog).getAllByRole('alert')[0]).toHaveTextContent(
      /^Blocked by a precheck\. Quorum loss is confirmed: .*Quorum has been lost for 0 s/,
    );
    expect(dialog).not.toHaveTextContent('Steps');
    expect(within(dialog).queryByRole('textbox')).toBeNull();
    await expectNoViolations(dialog);
  });

  it('counts down while only time is missing, and takes the name and reason but no consent', async () => {
    const inputs = quorumLostInputs();
    const nodeLeases = inputs.nodeLeases.map(it => ({
      ...it,
      renewedAt: '2026-11-22T14:36:20Z',
    }));
    const plan = planOf({ ...inputs, nodeLeases, now: '2026-11-22T14:36:20Z' });
    const until = new Date(Date.now() + 3_600_000).toISOString();
    const { backend, dialog } = await open({
      repairPlan: { ...plan, wait: { ...plan.wait, until } },
    });
    expect(within(dialog).getByRole('alert')).toHaveTextContent(
      /^You can approve in about \d+ s\. Waiting until the lost servers have stopped/,
    );
    expect(dialog).not.toHaveTextContent('Blocked');
    expect(
      within(dialog).getByRole('region', { name: 'Expected steps' }),
    ).toHaveTextContent('Point of no return');
    expect(
      within(dialog).getByRole('region', { name: 'Expected data loss' }),
    ).toHaveTextContent('The data of consul-0 is kept');
    expect(dialog).not.toHaveTextContent(/commands/i);
    expect(within(dialog).queryByRole('checkbox')).toBeNull();
    await type(/^Name of the/, 'consul');
    await type(/^Reason/, 'Lost{Enter}');
    expect(approveButton(dialog)).toBeDisabled();
    await expectNoViolations(dialog);

    backend.repairPlan = planOf(inputs, { id: 'final' });
    await backend.streamOpened();
    await act(async () =>
      backend.send({
        type: 'view',
        revision: 2,
        view: { ...view, revision: 2 },
      }),
    );
    await within(dialog).findByText(
      'Still required: your acceptance of the data loss.',
    );
    expect(screen.getByLabelText(/^Reason/)).toHaveFocus();
    expect(backend.approvals).toEqual([]);
  });

  it('says why it cannot be started from Backstage, and shows the manual commands', async () => {
    const off = 'Repairs are off: set statefulApps.repair.enabled.';
    const { dialog } = await open({ repairs: { repairs: [], off } });
    expect(dialog).toHaveTextContent(off);
    expect(dialog).toHaveTextContent(/kubectl -n \S+ exec consul-0/);
    expect(within(dialog).queryByRole('textbox')).toBeNull();
    await expectNoViolations(dialog);
  });
});
