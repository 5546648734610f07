import { renderInTestApp } from '@backstage/test-utils';
import { fireEvent, screen } from '@testing-library/react';
import { ProtectionLine } from './ProtectionLine';

const app = { cluster: 'one', namespace: 'shop', name: 'db' };
const inMinutes = (minutes: number) =>
  new Date(Date.now() + minutes * 60_000).toISOString();
const schedule = { text: '5m', intervalSeconds: 3600, nextAt: inMinutes(7.9) };

it('shows how much could be lost', async () => {
  const protection = {
    state: 'protected',
    reason: 'Scheduled snapshots cover all data.',
    schedule,
    newestAt: inMinutes(-52),
  };
  await renderInTestApp(<ProtectionLine app={app} protection={protection} />);
  expect(screen.getAllByRole('definition').map(it => it.textContent)).toEqual([
    '5m',
    '1 h',
    expect.stringMatching(/^in \d min$/),
    '52 min ago',
  ]);
});

it('offers no first schedule in the fleet while a scheduled set is awaited', async () => {
  const protection = {
    state: 'unknown',
    reason: '',
    schedule: { ...schedule, intervalSeconds: 5400 },
    test: { state: 'readable', reason: '', testedAt: inMinutes(-190) },
  };
  const { container } = await renderInTestApp(
    <ProtectionLine isCell app={app} protection={protection} />,
  );
  expect(container).toHaveTextContent(
    /Interval: 90 min · Next: in \d minRestore test: Files readable \(3 h ago\)/,
  );
  expect(screen.getByRole('button')).not.toHaveTextContent('Set a schedule');
});

it('shows in the fleet why an app is unprotected, and no button that cannot work', async () => {
  const protection = {
    state: 'unprotected',
    reason: 'StorageClass a.b has no snapshots. Ask an administrator.',
  };
  await renderInTestApp(
    <ProtectionLine isCell app={app} protection={protection} />,
  );
  expect(screen.getByText('StorageClass a.b has no snapshots.')).toBeVisible();
  expect(screen.queryByRole('button')).toBeNull();
});

it.each([true, false])(
  "shows another tool's copy as never tested (cell: %s)",
  async isCell => {
    const protection = {
      state: 'protected',
      reason: '',
      newestAt: inMinutes(-5),
    };
    await renderInTestApp(
      <ProtectionLine isCell={isCell} app={app} protection={protection} />,
    );
    expect(screen.getByText('Restore test: Never tested')).toBeVisible();
  },
);

it("lists a failing tool, and shows a restore's warning before its steps", async () => {
  const protection = {
    state: 'protected',
    reason: 'Scheduled snapshots cover all data.',
    tools: [{ name: 'CronJob dump', state: 'failing', reason: '<b>No</b>.' }],
    restores: [
      {
        source: 'Velero backup nightly-1',
        backup: 'nightly-1',
        takenAt: inMinutes(-60),
        claims: ['data-db-0'],
        warning: 'It starts all workloads.',
        steps: [{ sentence: 'Restore.', command: 'velero restore create' }],
      },
    ],
  };
  const { container } = await renderInTestApp(
    <ProtectionLine app={app} protection={protection} />,
  );
  expect(container).toHaveTextContent(
    '<b>No</b>.Velero backup nightly-1 has data-db-0 from',
  );
  fireEvent.click(screen.getByText('Show the restore steps'));
  expect(container).toHaveTextContent(
    /It starts all workloads\.1\. Restore\..*velero restore create/,
  );
});

it.each([true, false])(
  "shows a CronJob's word as stated, and offers a first schedule beside its own (cell: %s)",
  async isCell => {
    const protection = {
      state: 'protected',
      reason: '',
      isStated: true,
      isSchedulable: true,
      schedule: { ...schedule, tool: 'CronJob dump' },
    };
    await renderInTestApp(
      <ProtectionLine isCell={isCell} app={app} protection={protection} />,
    );
    expect(screen.getByText('Protected (stated)')).toBeInTheDocument();
    expect(screen.queryAllByRole('button').map(it => it.textContent)).toEqual(
      isCell ? [] : ['Set a schedule'],
    );
  },
);
