import { approvedRun, restorePlanView } from '@stateful-apps/engine/testUtils';
import { screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { FakeBackups } from '../../__testUtils__/FakeBackups';
import { mockServer } from '../../__testUtils__/mockServer';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { openTab } from '../../__testUtils__/subTabs';
import { EntityStateful } from '../entity/EntityStateful';

describe('a restore', () => {
  const server = mockServer();
  const user = userEvent.setup();
  let backups;
  let backend;

  beforeEach(() => {
    backups = new FakeBackups();
    backend = new FakeBackend([consulView(3, { backup: backups.view.status })]);
    backend.repairPlan = restorePlanView();
    backend.approve = ({ request }) =>
      approvedRun(backend.repairPlan, { request });
    server.use(...backend.handlers, ...backups.handlers);
  });

  const show = (path?: string) =>
    renderWithBackend(<EntityStateful />, { entity: consulEntity, path });
  const click = async text => user.click(await screen.findByText(text));
  const expectPlan = query =>
    waitFor(() => expect([...backend.plansAsked]).toEqual([query]));

  function loseAll(reason) {
    backend.views[0].verdict = {
      state: 'needs-person',
      reason,
      sentence: 'All data is lost.',
      evidence: [],
    };
  }

  async function consent() {
    await click('I accept this data loss');
    await user.type(screen.getByLabelText(/^Name of the/), 'consul');
    await user.type(screen.getByLabelText(/^Reason/), 'Lost');
  }

  it.each(['AllLost', 'RecreatedEmpty'])(
    'is offered with one button after %s',
    async reason => {
      loseAll(reason);
      backups.view.recovery = {
        backupId: 'old',
        lostAt: NOW,
        message: 'One hour of writes is lost.',
      };
      show();
      const offer = await screen.findByText(/^Restore the backup of /);
      expect(offer.closest('button')).toHaveAccessibleDescription(
        'One hour of writes is lost.',
      );
      expect(screen.queryByText(/^Review the repair/)).toBeNull();
      await user.click(offer);
      await expectPlan('?repair=restore&backup=old');
      await screen.findByText(/1 added, 1 changed, 1 removed/);
      expect(screen.getByRole('dialog')).toHaveTextContent(/other.*app\/a,b/);
      await screen.findByText('I accept this data loss');
      await expectNoViolations(screen.getByRole('dialog'));
    },
  );

  it.each([
    ['2099-01-01T00:00:00Z', true],
    ['2000-01-01T00:00:00Z', false],
  ])("offers a repair's copy of %s first: %s", async (startedAt, isFirst) => {
    loseAll('RecreatedEmpty');
    backups.view.recovery = { backupId: 'old', lostAt: NOW, message: 'Old.' };
    const plan = {
      ...backend.repairPlan,
      survivors: [{ name: 'consul-0' }],
      steps: [
        { sentence: 'Save.', commands: [], action: { type: 'save-data' } },
      ],
    };
    const steps = [{ notes: [], startedAt, outcome: 'done' }];
    const request = { repair: 'quorum' };
    backend.repairs = {
      repairs: [approvedRun(plan, { request, state: 'stopped', steps })],
    };
    backend.repairBackups = { backups: [{ name: 'consul-0.snap', bytes: 1 }] };
    show();
    await screen.findByText(/^Restore the backup of /);
    const offer = await screen
      .findByText(/^Restore the repair’s copy/, {}, { timeout: 2_000 })
      .catch(() => undefined);
    expect(Boolean(offer)).toBe(isFirst);
    await user.click(screen.getAllByText(/^Restore the (repair|backup)/)[0]);
    await expectPlan(`?repair=restore&backup=${isFirst ? 'file' : 'old'}`);
  });

  it('leaves the repair button if no backup predates the loss', async () => {
    loseAll('AllLost');
    show();
    expect(await screen.findByText(/^Review the repair/)).toBeVisible();
  });

  it('of selected keys shows and approves only those keys', async () => {
    show();
    await openTab('Protection');
    await user.click((await screen.findAllByLabelText(/^More actions/))[0]);
    await user.click(screen.getByText('Compare'));
    await user.click(await screen.findByLabelText('Select app/a,b'));
    await user.click(screen.getByLabelText('Select other'));
    await click('Restore 2 keys…');
    await expectPlan('?repair=restore&backup=new&key=app%2Fa%2Cb&key=other');
    await screen.findByText(/1 added, 0 changed, 1 removed, 0 unchanged/);
    expect(screen.queryByText('app/c')).toBeNull();
    expect(backups.requests).toContain('/new/diff?key=app%2Fa%2Cb&key=other');
    await consent();
    await user.click(screen.getByRole('button', { name: 'Restore 2 keys' }));
    await waitFor(() => expect(backend.approvals).toHaveLength(1));
    expect(backend.approvals[0].request).toEqual({
      repair: 'restore',
      backup: 'new',
      keys: ['app/a,b', 'other'],
    });
    expect(backend.approvals[0]).not.toHaveProperty('acceptsForeignBackup');
  });

  it('leads with its warnings and the keys, and names the records', async () => {
    show('/?repair=restore&backup=old');
    const warning = await screen.findByText('Access that returns: 5');
    await click('Show more (2 left)');
    expect(warning.closest('[role=note]')).toHaveTextContent(
      'token ctoken <d>and 1 more',
    );
    expect(screen.getByText('shop on node-1')).toBeVisible();
    expect(screen.getByRole('dialog')).toHaveTextContent(
      /Access that returns.*Keys after a restore.*Other records/,
    );
  });

  it('says why a viewer gets no comparison, and offers no retry', async () => {
    backups.view.denied = { restore: 'Denied.', download: 'Denied.' };
    show('/?repair=restore&backup=old');
    const note = await screen.findByText('You cannot compare.');
    expect(within(note.closest('section')).queryByRole('button')).toBeNull();
  });

  it('of a foreign backup needs its own confirmation, and no comparison', async () => {
    backend.repairPlan.loss.isForeignBackup = true;
    backups.failures.diff = 'There is no leader.';
    show('/?repair=restore&backup=old');
    await screen.findByText(/with the live keys: There is no leader/);
    await consent();
    expect(screen.getByText(/^Still required/)).toHaveTextContent('origin');
    const begin = screen.getByRole('button', { name: 'Restore the backup' });
    expect(begin).toBeDisabled();
    await click(/^I confirm that this backup of an earlier or another app/);
    await user.click(begin);
    await waitFor(() =>
      expect(backend.approvals).toMatchObject([{ acceptsForeignBackup: true }]),
    );
  });

  it('cannot be approved without the permission to restore', async () => {
    backups.view.denied = { restore: 'You lack the restore permission.' };
    show('/?repair=restore&backup=old');
    const dialog = await screen.findByRole('dialog');
    await within(dialog).findByText(/You lack the restore permission/);
    expect(screen.queryByText('I accept this data loss')).toBeNull();
  });

  it.each([
    [
      'Undo the restore…',
      { state: 'done', safetyBackup: 'safety' },
      'backup=safety&prefix=app%2F',
    ],
    [
      'Restore without a safety backup…',
      { state: 'stopped', isSafetyBackupFailed: true },
      'backup=new&prefix=app%2F&safetyBackup=skip',
    ],
    [
      /^Restore the previous backup/,
      { state: 'stopped', safetyBackup: 'safety', isBackupRefused: true },
      'backup=old&prefix=app%2F',
    ],
  ])('that has ended offers only %s', async (label, end, query) => {
    const request = { repair: 'restore', backup: 'new', prefix: 'app/' };
    backend.repairs = {
      repairs: [approvedRun(backend.repairPlan, { request, ...end })],
    };
    show('/?repair=run-1');
    const offer = await screen.findByText(label);
    expect(screen.getAllByText(/^(Undo|Restore) .*…$/)).toEqual([offer]);
    await user.click(offer);
    await expectPlan(`?repair=restore&${query}`);
    await screen.findByText('What the restore changes');
    expect(screen.queryByText(/^No safety backup will/) !== null).toBe(
      query.endsWith('skip'),
    );
  });
});
