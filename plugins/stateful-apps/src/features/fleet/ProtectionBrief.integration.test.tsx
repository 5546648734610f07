import { renderInTestApp } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import { ProtectionBrief } from './ProtectionBrief';

const app = { cluster: 'one', namespace: 'shop', name: 'db' };
const schedule = { text: '1h', intervalSeconds: 3600 };
const newestAt = new Date(Date.now() - 52.5 * 60_000).toISOString();
const reason = 'StorageClass a.b has no snapshots. Ask an administrator.';

it.each([
  [{ state: 'protected', schedule, newestAt }, 'Protected Saved 52 min ago'],
  [{ state: 'unprotected' }, 'Unprotected StorageClass a.b has no snapshots.'],
])('shows %j in two lines, and no button', async (protection, text) => {
  const { container } = await renderInTestApp(
    <ProtectionBrief app={app} protection={{ reason, ...protection }} />,
  );
  expect(container.textContent).toBe(text);
});

it.each([
  [{ state: 'unprotected', isSchedulable: true }, ['Set a schedule']],
  [{ state: 'unknown', schedule }, ['Schedule settings']],
  [{ state: 'failing', code: 'DataLost', schedule }, []],
  [{ state: 'failing', code: 'TestFailed', schedule }, []],
])('offers for %j the buttons %j', async (protection, buttons) => {
  await renderInTestApp(
    <ProtectionBrief app={app} protection={{ reason, ...protection }} />,
  );
  expect(screen.queryAllByRole('button').map(it => it.textContent)).toEqual(
    buttons,
  );
});
