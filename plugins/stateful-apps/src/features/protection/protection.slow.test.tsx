import { fireEvent, screen } from '@testing-library/react';
import { appView } from '../../__testUtils__/appView';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { AppBoard } from '../app/AppBoard';

const server = mockServer();
const takenAt = new Date(Date.parse(NOW) - 52.5 * 60_000).toISOString();
const yes = { answer: 'yes', source: 'Velero backup nightly-1', takenAt };
const volume = (name: string) => ({
  name,
  pvc: yes,
  node: { ...yes, basis: 'stated' },
  namespace: { answer: 'no' },
  cluster: { answer: 'unknown' },
});
const covered = {
  state: 'protected',
  reason: 'Copies cover all data.',
  newestAt: takenAt,
  schedule: { text: '0 3 * * *', intervalSeconds: 86_400 },
  survives: { pvc: 'yes', node: 'yes', namespace: 'no', cluster: 'unknown' },
  volumes: ['a', 'b', 'c', 'd', 'e'].map(volume),
};

async function show(protection: object | undefined, path = '/?tab=protection') {
  const view = appView(2, { protection });
  server.use(...new FakeBackend([view]).handlers);
  const { container } = renderWithBackend(<AppBoard app={view.ref} />, {
    path,
  });
  const answer = await screen.findByLabelText('Can I get the data back?');
  return { answer, container };
}

it('says at the top how much could be lost, and below how to survive more', async () => {
  const { answer, container } = await show(covered);
  expect(answer).toHaveTextContent(
    /^ProtectedRestore test: Never testedSaved 52 min ago\. You can lose up to 24 h.*Node: survived.*Namespace: not survived.*Cluster: unknown.*\(stated\)$/,
  );
  await screen.findByText('Every day at 03:00 UTC');
  expect(container).toHaveTextContent(
    /Namespace: retain.*Cluster: unknown\. Check/,
  );
  expect(
    screen.getByLabelText('Restore points', { selector: 'tbody, table' }),
  ).toHaveTextContent('Velero backup nightly-1a, b, c and 2 more');
  fireEvent.click(screen.getByText('Show each answer'));
  expect(
    screen.getByLabelText(/^Does a copy survive/).querySelectorAll('tbody tr'),
  ).toHaveLength(1);
  await expectNoViolations(container);
});

it('promises nothing while the protection fails', async () => {
  const { answer } = await show({
    ...covered,
    state: 'failing',
    reason: 'It failed.',
  });
  expect(answer.textContent).toBe(
    'Protection: FailingRestore test: Never testedIt failed.Newest copy: 52 min ago',
  );
});

it('shows a missing assessment as unknown', async () => {
  expect((await show(undefined)).answer).toHaveTextContent(
    'Protection: Unknown',
  );
});

it.each([true, undefined])(
  'offers a schedule only if it can work: %s',
  async isSchedulable => {
    await show({ state: 'unprotected', reason: '', isSchedulable }, '/');
    expect(screen.queryAllByText('Set a schedule')).toHaveLength(
      isSchedulable ? 1 : 0,
    );
  },
);

it("shows a CronJob's word as stated, and no zone for its schedule", async () => {
  const schedule = { ...covered.schedule, tool: 'CronJob dump' };
  await show({ ...covered, isStated: true, isSchedulable: true, schedule });
  expect(screen.getByText('Protected (stated)').className).not.toContain(
    'good',
  );
  await screen.findByText('At least every 24 h (CronJob dump)');
  expect(screen.getByText('Schedule settings')).toBeVisible();
});

it("names a failing tool, and leads to a restore's warning before its steps", async () => {
  const { answer, container } = await show(
    {
      ...covered,
      tools: [{ name: 'CronJob dump', state: 'failing', reason: '<b>No</b>.' }],
      restores: [
        {
          source: yes.source,
          backup: 'nightly-1',
          takenAt,
          claims: ['a'],
          warning: 'It starts all workloads.',
          steps: [{ sentence: 'Restore.', command: 'velero restore create' }],
        },
      ],
    },
    '/',
  );
  expect(answer).toHaveTextContent('CronJob dump is failing.');
  fireEvent.click(screen.getByText('Show how to restore the data'));
  fireEvent.click(await screen.findByText('Show the restore steps'));
  expect(container).toHaveTextContent(
    /<b>No<\/b>\..*It starts all workloads\.1\. Restore\..*velero restore create/,
  );
});
