import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { planRepair, whyNoConsent } from '@stateful-apps/engine/operations';
import {
  approvedRun,
  assessApp,
  loadFixture,
  withSnapshots,
} from '@stateful-apps/engine/testUtils';
import { screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { AppBoard } from '../app/AppBoard';

const request = { repair: 'snapshot-volumes' } as const;
const name = 'Snapshot the volumes of web';

describe('taking a snapshot', () => {
  const server = mockServer();
  const user = userEvent.setup();

  function show(path: string, more?: Partial<RepairPlanView>): FakeBackend {
    const inputs = withSnapshots(loadFixture('web-two-identities'));
    const backend = new FakeBackend([assessApp(inputs, 1)]);
    const plan = planRepair(inputs, request)!;
    backend.repairPlan = { ...plan, id: 'plan', asOf: inputs.now, ...more };
    backend.approve = () => {
      const run = approvedRun(plan, { request, ref: inputs.ref });
      backend.repairs = { repairs: [run] };
      return run;
    };
    server.use(...backend.handlers);
    renderWithBackend(<AppBoard app={inputs.ref} />, { path });
    return backend;
  }

  async function expectStarted({ approvals, repairPlan }: FakeBackend) {
    await within(await screen.findByLabelText('Operation')).findByText(name);
    expect(approvals).toMatchObject([
      { request, planId: 'plan', reason: 'Manual snapshot' },
    ]);
    expect(whyNoConsent('web', repairPlan!, approvals[0])).toBeUndefined();
  }

  it('takes one click', async () => {
    const backend = show('/?tab=protection');
    await user.click(await screen.findByText('Snapshot now'));
    await expectStarted(backend);
    expect(screen.queryByRole('dialog')).toBeNull();
  });

  it('needs no typing in its plan', async () => {
    const backend = show('/?repair=snapshot-volumes');
    await screen.findByText('Prechecks');
    expect(screen.getByRole('dialog')).not.toHaveTextContent(
      /data loss|Reason/,
    );
    await user.click(screen.getByRole('button', { name }));
    await expectStarted(backend);
  });

  it.each([
    [
      {
        refusedBy: 'NobodyElseActs',
        guards: [
          {
            guard: 'NobodyElseActs',
            outcome: 'fail',
            sentence: 'Busy.',
            evidence: [],
          },
        ],
      },
      /Blocked by a precheck/,
    ],
    [{ missingAccess: 'No role.' }, /No role/],
    [
      { risks: [{ code: 'PendingRevision', sentence: '' }] },
      /Accept each risk/,
    ],
  ])('opens a plan with %j instead', async (more, text) => {
    const backend = show('/?tab=protection', more);
    await user.click(await screen.findByText('Snapshot now'));
    await screen.findByText(text);
    expect(backend.approvals).toEqual([]);
  });

  it('says why it did not start', async () => {
    show('/?tab=protection').approvalFailure = {
      status: 409,
      name: 'ConflictError',
      message: 'Busy.',
    };
    await user.click(await screen.findByText('Snapshot now'));
    expect(await screen.findByText(/did not start: Busy/)).toBeVisible();
  });
});
