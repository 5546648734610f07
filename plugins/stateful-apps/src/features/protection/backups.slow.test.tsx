import { screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { FakeBackups } from '../../__testUtils__/FakeBackups';
import { mockServer } from '../../__testUtils__/mockServer';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { chooseInRow, openTab } from '../../__testUtils__/subTabs';
import { saveFile } from '../../components/saveFile';
import { EntityStateful } from '../entity/EntityStateful';
import { Fleet } from '../fleet/Fleet';
import { ProtectionPanel } from './ProtectionPanel';

jest.mock('../../components/saveFile');

const server = mockServer();
const user = userEvent.setup();
const lastAt = '2026-11-22T09:58:00Z';
let backups;

beforeEach(() => {
  backups = new FakeBackups();
  server.use(...backups.handlers);
});

const button = name => screen.findByRole('button', { name });

describe('the backup status', () => {
  function show(element, backup) {
    server.use(...new FakeBackend([consulView(3, { backup })]).handlers);
    renderWithBackend(element, { entity: consulEntity });
  }

  it('loads the backups only on their sub-tab', async () => {
    show(<EntityStateful />, { state: 'ok', lastAt });
    await screen.findByText('Inspect');
    expect(backups.requests).toEqual([]);
    await openTab('Protection');
    await screen.findByRole('table', { name: 'Restore points' });
  });

  it('says why backups are disabled', async () => {
    backups.view.disabled = 'Set statefulApps.backups.enabled.';
    show(<EntityStateful />, undefined);
    await openTab('Protection');
    await screen.findByText('Set statefulApps.backups.enabled.');
    expect(screen.queryByText('Back up now')).toBeNull();
  });

  it('points from the status to the backup that holds missing keys', async () => {
    const missingData = {
      reason: 'KeysDropped',
      since: lastAt,
      message: 'The number of keys fell.',
      backupId: 'old',
    };
    backups.view.status.missingData = missingData;
    backups.view.items[0].beforeDrop = { id: 'old', keys: 301 };
    show(<EntityStateful />, backups.view.status);
    await user.click(
      await screen.findByRole('link', { name: /keys dropped sharply/ }),
    );
    await screen.findByText('Down from 301');
    expect(screen.getAllByText('Restore…')[1].closest('tr')).toHaveTextContent(
      'Last backup before a drop',
    );
    await user.click(screen.getByText(/^Compare the backup of/));
    await waitFor(() => expect(backups.requests.join()).toContain('/old/diff'));
  });

  it('is on the fleet page, as the protection state', async () => {
    const protection = { state: 'failing', reason: 'The backup is overdue.' };
    server.use(...new FakeBackend([consulView(3, { protection })]).handlers);
    renderWithBackend(<Fleet />);
    const row = await screen.findByRole('row', { name: /consul/ });
    expect(within(row).getByText('Failing')).toBeVisible();
  });
});

describe("a Consul's restore points", () => {
  function show() {
    const schedule = { text: '1h', intervalSeconds: 3600 };
    const protection = { state: 'protected', reason: '', schedule };
    const view = consulView(3, { protection });
    server.use(...new FakeBackend([view]).handlers);
    return renderWithBackend(<ProtectionPanel view={view} />).container;
  }
  async function rowOf(id) {
    const { createdAt } = backups.view.items.find(it => it.id === id);
    const table = await screen.findByRole('table', { name: 'Restore points' });
    return table.querySelector(`time[datetime="${createdAt}"]`).closest('tr');
  }
  const press = async (action, id) => chooseInRow(await rowOf(id), action);

  it('shows the schedule, the attempts and every problem', async () => {
    Object.assign(backups.view, {
      status: { state: 'failed', lastAt },
      schedule: { text: '1h', source: 'annotation', nextAt: lastAt },
      warnings: ['The directory is not shared.'],
      runs: [
        { state: 'failed', startedAt: NOW, error: 'The store is full.' },
        { state: 'succeeded', startedAt: lastAt, bytes: 2048 },
      ].map(run => ({ ...run, id: run.state, trigger: 'schedule' })),
    });
    const panel = show();
    await screen.findByText('The latest backup failed. The store is full.');
    expect(panel).toHaveTextContent('The directory is not shared.');
    expect(panel).toHaveTextContent(/Every 1 h.*Set by the annotation/);
    expect(panel).toHaveTextContent('2 verified backups are stored, 4.5 KiB');
    expect(panel).toHaveTextContent('2 attempts, 1 failed.');
    await user.click(screen.getByText('Show the attempts'));
    expect(
      screen.getByRole('table', { name: 'Recent attempts' }),
    ).toHaveTextContent('Scheduled2 KiBSucceeded');
    await expectNoViolations(panel);
  });

  it('shows a missing store', async () => {
    Object.assign(backups.view, {
      status: { state: 'failed', lastAt },
      schedule: { text: 'off', source: 'config' },
      storeError: 'No store is set.',
    });
    const panel = show();
    await screen.findByText('No store is set.');
    expect(panel).not.toHaveTextContent('The latest backup failed');
  });

  it('says when the age of an upload is unknown', async () => {
    Object.assign(backups.view.items[0], { trigger: 'upload' });
    Object.assign(backups.view.items[1], {
      trigger: 'upload',
      uploadedAt: NOW,
    });
    show();
    expect(await rowOf('new')).toHaveTextContent('the data can be older');
    expect(await rowOf('old')).not.toHaveTextContent('the data can be older');
  });

  it('recovers from a failed load, and says that there are no backups', async () => {
    backups.failures.list = 'The database is away.';
    backups.view.items = [];
    show();
    await screen.findByText(/could not be loaded: The database is away/);
    expect(screen.queryByText(/^No restore point is known/)).toBeNull();
    backups.failures = {};
    await user.click(screen.getByText('Try again'));
    expect(await screen.findByText(/^No restore point is known/)).toBeVisible();
  });

  it('takes one backup at a time, and follows it to its end', async () => {
    show();
    await user.click(await button('Back up now'));
    await screen.findByText(/^1 attempt/);
    await user.click(await button('Back up now'));
    backups.view.runs[0].state = 'succeeded';
    await screen.findByText('The backup is stored and verified.');
    expect(backups.view.runs).toHaveLength(1);
  });

  it('uploads a snapshot, also after a refusal', async () => {
    backups.failures.upload = 'The file is not a Consul snapshot.';
    show();
    const input = await screen.findByLabelText('Upload a snapshot');
    const file = new File(['snapshot'], 'backup.snap');
    await user.upload(input, file);
    await screen.findByText(/uploaded: The file is not a Consul snapshot/);
    backups.failures = {};
    await user.upload(input, file);
    await screen.findByText('Uploaded');
    expect(backups.uploadTypes).toEqual(['application/octet-stream']);
  });

  it('downloads a backup', async () => {
    show();
    await press(/^Download.*unencrypted/, 'old');
    await screen.findByText('The snapshot is downloaded.');
    expect(backups.requests).toContain('/old/download');
    expect(saveFile).toHaveBeenCalledWith('consul-old.snap', expect.anything());
  });

  it('shows a rehearsal in the row of its backup', async () => {
    show();
    expect(await rowOf('old')).not.toHaveTextContent('Passed');
    await press('Test', 'old');
    await screen.findByText('Running');
    const note = 'The pod waits for a node.';
    Object.assign(backups.view.items[1].rehearsal, { note });
    await screen.findByText(note);
    Object.assign(backups.view.items[1].rehearsal, {
      state: 'failed',
      code: 'Damaged',
      error: 'Two tokens are missing.',
    });
    await screen.findByText('The restore test failed: Two tokens are missing.');
    expect(await rowOf('old')).toHaveTextContent('Failed Two tokens');
  });

  it('does not blame the backup for a pod that did not start', async () => {
    show();
    await press('Test', 'old');
    await screen.findByText('Running');
    Object.assign(backups.view.items[1].rehearsal, {
      state: 'failed',
      code: 'NotStarted',
      error: 'No quota.',
    });
    await screen.findByText('The backup was not tested: No quota.');
    expect(await rowOf('old')).toHaveTextContent('Not tested No quota.');
  });

  it('does not call a refused rehearsal failed', async () => {
    const error = { name: 'ConflictError', message: 'One is running.' };
    server.use(
      http.post(/rehears/, () =>
        HttpResponse.json(
          { error, response: { statusCode: 409 } },
          { status: 409 },
        ),
      ),
    );
    show();
    await press('Test', 'old');
    expect(
      await screen.findByText(/^The restore test could not be started: /),
    ).toBeVisible();
  });

  it('hides what is denied, and says why', async () => {
    const why = 'Ask for the permission.';
    backups.view.denied = { create: why, download: why, restore: why };
    backups.view.status.missingData = {
      reason: 'KeysDropped',
      since: backups.view.items[0].createdAt,
      message: 'The number of keys fell.',
      backupId: 'old',
    };
    const panel = show();
    await rowOf('new');
    expect(panel).toHaveTextContent(
      `Not available: Back up now, Download, Restore. ${why}`,
    );
    expect(
      screen.queryByText(/^(Back up now|Restore.*…|Compare.*)$/),
    ).toBeNull();
    await user.click(screen.getAllByLabelText(/^More actions/)[0]);
    expect(screen.getByRole('menu').textContent).toBe('Test');
  });

  it('compares without a selection for a user who may only download', async () => {
    backups.view.denied = { restore: 'Ask for the permission.' };
    show();
    await press('Compare', 'new');
    await screen.findByText('app/c');
    expect(screen.getAllByRole('checkbox')).toEqual([
      screen.getByLabelText('Show values'),
    ]);
  });

  it('compares by prefix, and loads values only on request', async () => {
    show();
    await press('Compare', 'new');
    const dialog = await screen.findByRole('dialog');
    await screen.findByText(/1 added, 1 changed, 1 removed, 9 unchanged/);
    expect(dialog).toHaveTextContent('shop on node-1');
    await user.click(screen.getByLabelText('Select other'));
    await user.click(screen.getByLabelText('Key prefix'));
    await user.paste(' /');
    expect(dialog).toHaveTextContent('Name a prefix');
    await user.paste('app/ ');
    await screen.findByText(/1 added, 1 changed, 0 removed/);
    expect(await button('Restore the keys under app/…')).toBeEnabled();
    expect(backups.requests.join()).not.toContain('values');
    await user.click(screen.getByLabelText('Show values'));
    await screen.findByText('<b>é</b>');
    await waitFor(() =>
      expect(dialog).toHaveTextContent('changes it(binary data)(empty)'),
    );
    await expectNoViolations(dialog);
  });
});
