import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { planRepair } from '@stateful-apps/engine/operations';
import {
  approvedRun,
  assessApp,
  loadFixture,
  withSnapshots,
} from '@stateful-apps/engine/testUtils';
import { screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { SetSchedule } from './SetSchedule';

describe('setting a schedule', () => {
  const server = mockServer();
  const user = userEvent.setup();
  const save = () => screen.getByRole('button', { name: 'Save' });

  async function open(
    change?: (inputs: AppInputs, backend: FakeBackend) => void,
    schedule = '0 3 * * *',
    present?: string,
  ): Promise<FakeBackend> {
    const inputs = withSnapshots(loadFixture('web-two-identities'));
    const backend = new FakeBackend([assessApp(inputs, 1)]);
    change?.(inputs, backend);
    const request = { repair: 'set-schedule', schedule } as const;
    const plan = planRepair(inputs, request)!;
    backend.repairPlan = { ...plan, id: 'plan', asOf: inputs.now };
    backend.approve = () => {
      const run = approvedRun(plan, { request, ref: inputs.ref });
      const ended = { ...run, state: 'stopped', why: 'Denied.' } as const;
      backend.repairs = { repairs: [ended] };
      return run;
    };
    server.use(...backend.handlers);
    renderWithBackend(
      <SetSchedule
        app={inputs.ref}
        present={present}
        tests={{ schedule: '1d' }}
      />,
    );
    await user.click(await screen.findByText('Set a schedule'));
    await screen.findByRole('dialog');
    return backend;
  }

  it('saves nightly without typing, and shows how the run ended', async () => {
    const { approvals } = await open();
    await screen.findByText(/The snapshots may be lost with their/);
    await expectNoViolations(screen.getByRole('dialog'));
    await user.click(save());
    await screen.findByText('Denied.');
    expect(approvals).toMatchObject([
      { request: { schedule: '0 3 * * *' }, name: 'web', planId: 'plan' },
    ]);
  });

  it('saves a custom schedule only once it is valid', async () => {
    const { approvals } = await open(undefined, '12h');
    await user.click(screen.getByLabelText('Custom'));
    await user.type(screen.getByLabelText(/^Interval/), '12');
    await screen.findByText(/"12" is not a schedule/);
    expect(save()).toBeDisabled();
    await user.keyboard('h');
    await waitFor(() => expect(save()).toBeEnabled());
    await user.click(save());
    await screen.findByText('Denied.');
    expect(approvals).toMatchObject([{ request: { schedule: '12h' } }]);
  });

  it.each([
    ['6h', /6 hours|six hours/i],
    ['12h', 'Custom'],
  ])('opens on the present schedule %s', async (schedule, choice) => {
    const { approvals } = await open(undefined, schedule, schedule);
    expect(screen.getByLabelText(choice)).toBeChecked();
    await waitFor(() => expect(save()).toBeEnabled());
    await user.click(save());
    await screen.findByText('Denied.');
    expect(approvals).toMatchObject([{ request: { schedule } }]);
  });

  it('stops the restore tests, and keeps the other schedule', async () => {
    const { approvals } = await open();
    await user.click(screen.getByRole('tab', { name: 'Restore tests' }));
    expect(screen.getByLabelText('Daily')).toBeChecked();
    await user.click(screen.getByLabelText('Off'));
    await waitFor(() => expect(save()).toBeEnabled());
    await user.click(save());
    await screen.findByText('Denied.');
    expect(approvals.map(it => it.request)).toEqual([
      { repair: 'set-schedule', schedule: 'off', scheduleOf: 'restore-tests' },
    ]);
  });

  it('says what is missing, and saves nothing', async () => {
    await open(inputs => (inputs.snapshots!.classes = []));
    await screen.findByText(/has no VolumeSnapshotClass/);
    expect(save()).toBeDisabled();
  });

  it('shows the command without repairs', async () => {
    await open((inputs, backend) => {
      inputs.snapshotSchedule = { state: 'off', disabled: 'Not enabled.' };
      backend.repairs = { repairs: [], off: 'Repairs are disabled.' };
    });
    await screen.findByText(
      /annotate statefulset web .*'stateful-apps.io\/backup-schedule=0 3/,
    );
    await screen.findByText('Not enabled.');
    expect(save()).toBeDisabled();
  });

  it('shows no command for a cron expression that the backend refuses', async () => {
    const backend = await open((_, it) => {
      it.repairs = { repairs: [], off: 'Repairs are disabled.' };
    });
    await screen.findByText(/annotate statefulset/);
    backend.failure = { status: 400, name: 'InputError', message: 'No date.' };
    await user.click(screen.getByLabelText('Custom'));
    await user.click(screen.getByLabelText(/^Interval/));
    await user.paste('0 24 * * *');
    await screen.findByText(/No date/);
    expect(screen.queryByText(/annotate statefulset/)).toBeNull();
  });
});
