import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { planRepair } from '@stateful-apps/engine/operations';
import { approvedRun, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { consulQuorumLost } from '../../__testUtils__/scenes';
import { EntityStateful } from '../entity/EntityStateful';

const AT = '2026-11-22T10:02:21Z';
const plan = planRepair(quorumLostInputs())!;

/** A repair at its second step. */
function running(): RepairRun {
  const run = approvedRun(plan, { approvedAt: AT, why: 'consul-1 is asked' });
  run.steps[0] = {
    startedAt: AT,
    endedAt: '2026-11-22T10:02:24Z',
    outcome: 'done',
    notes: [{ at: AT, text: '3 MB were kept' }],
  };
  run.steps[1] = {
    startedAt: '2026-11-22T10:02:24Z',
    notes: [{ at: AT, text: 'a copy starts' }],
  };
  return run;
}

describe('a repair that was approved', () => {
  const server = mockServer();
  const user = userEvent.setup();

  function show(run: RepairRun, path?: string, view = consulView(3)) {
    const backend = new FakeBackend([view]);
    backend.repairs = { repairs: [run] };
    server.use(...backend.handlers);
    renderWithBackend(<EntityStateful />, { entity: consulEntity, path });
    return backend;
  }

  const findPanel = () => screen.findByRole('region', { name: 'Operation' });

  it('is announced to other users, with a link to its progress', async () => {
    show(running());
    const link = await screen.findByRole('link', { name: 'View progress' });
    expect(link.parentElement).toHaveTextContent(
      /^Recover from quorum loss: running since .*, approved by ada\./,
    );
    await user.click(link);
    const panel = await findPanel();
    const status = await within(panel).findByText(/^Step 2 of/);
    expect(status).toHaveTextContent(/Running\. Step 2 of \d+: /);
    expect(within(panel).getByText('Recover from quorum loss')).toHaveFocus();
    expect(panel).toHaveTextContent('a copy starts');
    expect(panel).toHaveTextContent('Now: consul-1 is asked');
    await user.click(within(panel).getByText('Show all steps'));
    expect(panel).toHaveTextContent('done, took 3 s');
    await expectNoViolations(panel);
    await user.click(within(panel).getByRole('button', { name: /^Close/ }));
    expect(
      await screen.findByRole('link', { name: 'View progress' }),
    ).toBeInTheDocument();
  });

  it('shows its progress, its current step and the point of no return', async () => {
    show(running(), '/?repair=run-1');
    const panel = await findPanel();
    const bar = await within(panel).findByRole('progressbar', {
      name: 'Recover from quorum loss',
    });
    expect(bar).toHaveAttribute(
      'aria-valuetext',
      `1 of ${plan.steps.length} steps done`,
    );
    expect(panel.querySelectorAll('ol > li')).toHaveLength(0);
    expect(panel).toHaveTextContent('Point of no return');
    await user.click(within(panel).getByText('Show all steps'));
    const steps = [...panel.querySelectorAll('ol > li')];
    expect(steps.findIndex(step => step.matches('[aria-current=step]'))).toBe(
      1,
    );
    expect(
      steps.map(step => /Point of no return/.test(step.textContent ?? '')),
    ).toEqual(plan.steps.map(step => step.isPointOfNoReturn ?? false));
    expect(
      within(panel).getAllByRole('img', { name: 'not started' }),
    ).toHaveLength(steps.length - 2);
  });

  it.each([true, false])(
    'has one counter and names its step once, if it sets the status: %s',
    async setsStatus => {
      const view = consulView(3);
      if (setsStatus) {
        view.operation = { id: 'run-1', state: 'running' };
        view.verdict.sentence = 'Repairing the quorum, step 3 of 11.';
      }
      show(running(), '/?repair=run-1', view);
      const toggle = await screen.findByText('Show all steps');
      const counts = () =>
        [/step \d+ of \d+|steps done/i, plan.steps[1].sentence].map(
          it => document.body.textContent.split(it).length - 1,
        );
      expect(counts()).toEqual([1, 1]);
      await user.click(toggle);
      expect(counts()).toEqual([1, 1]);
    },
  );

  it('names the next step between two steps', async () => {
    const run = { ...running(), why: undefined };
    run.steps[1] = { notes: [] };
    show(run, '/?repair=run-1');
    expect(await screen.findByText(/^Step 2 of/)).toHaveTextContent(
      plan.steps[1].sentence,
    );
  });

  it('offers no second operation', async () => {
    const view = consulQuorumLost();
    view.verdict.next = {
      sentence: 'Act.',
      requests: [{ repair: 'roll-back' }],
    };
    show(running(), undefined, view);
    expect(
      await screen.findByRole('link', { name: 'View progress' }),
    ).toHaveAttribute('href', expect.stringContaining('repair=run-1'));
    expect(screen.queryByRole('button', { name: /^Roll back/ })).toBeNull();
  });

  it('offers the ways forward once it has stopped', async () => {
    const view = consulQuorumLost();
    view.verdict = {
      ...view.verdict,
      reason: 'OperationUnfinished',
      next: {
        sentence: 'Act.',
        requests: [{ repair: 'update', settings: {} }, { repair: 'roll-back' }],
      },
    };
    const run = running();
    show(
      { ...run, state: 'stopped', next: [run.request] },
      '/?repair=run-1',
      view,
    );
    await within(await findPanel()).findByRole('button', {
      name: /^Try again/,
    });
    expect(
      screen.getByRole('button', { name: /^Finish the change/ }),
    ).toBeVisible();
    await user.click(screen.getByRole('button', { name: /^Roll back/ }));
    expect(
      await screen.findByRole('dialog', { name: /^Roll back/ }),
    ).toBeInTheDocument();
  });

  it('keeps the next step of a fault', async () => {
    const view = consulQuorumLost();
    view.verdict.next = { sentence: 'Correct the image of consul-1.' };
    const request = { repair: 'restart-pod' as const, ordinal: 1 };
    show({ ...running(), request }, undefined, view);
    await screen.findByRole('link', { name: 'View progress' });
    expect(screen.getByText(/Correct the image of consul-1/)).toBeVisible();
  });

  it('can be cancelled before its next step, and then has a report', async () => {
    const run = running();
    const backend = show(run, '/?repair=run-1');
    const panel = await findPanel();
    await user.click(
      await within(panel).findByRole('button', {
        name: 'Cancel before the next step',
      }),
    );
    await within(panel).findByText('The operation stops before its next step.');
    expect(run.isCancelled).toBe(true);
    const ended: RepairRun = {
      ...run,
      state: 'stopped',
      why: 'It was cancelled by a person.',
      endedAt: '2026-11-22T10:02:41Z',
    };
    backend.repairs = { repairs: [ended] };
    const status = await within(panel).findByText(/^Step 2 of/);
    await within(status).findByText('Stopped.');
    expect(status).toHaveTextContent('It was cancelled by a person.');
    await user.click(
      within(panel).getByRole('button', { name: 'Read the report' }),
    );
    expect(
      await within(panel).findByText(/The repair lost nothing/),
    ).toBeInTheDocument();
    await expectNoViolations(panel);
  });

  it('cannot be cancelled after the point of no return', async () => {
    const run = running();
    const point = plan.steps.findIndex(step => step.isPointOfNoReturn);
    run.steps[point].startedAt = AT;
    show(run, '/?repair=run-1');
    const panel = await findPanel();
    await within(panel).findByText(
      'Past the point of no return: you can no longer cancel.',
    );
    expect(within(panel).queryByRole('button', { name: /^Cancel/ })).toBeNull();
  });

  it('keeps its last state while the backend does not respond', async () => {
    const backend = show(running(), '/?repair=run-1');
    const panel = await findPanel();
    await within(panel).findByText('Recover from quorum loss');
    backend.failure = { status: 503, name: 'Error', message: 'restarting' };
    expect(await within(panel).findByRole('alert')).toHaveTextContent(
      'The progress could not be refreshed. This does not stop the operation: restarting',
    );
    expect(panel).toHaveTextContent('a copy starts');
  });

  it('is listed once it has finished', async () => {
    show(
      { ...running(), state: 'done', why: 'All 3 servers vote.' },
      '/?tab=history',
    );
    const table = await screen.findByRole('table', { name: 'Operations' });
    const [, row] = within(table).getAllByRole('row');
    expect(row).toHaveTextContent(/Recover from quorum lossDoneada$/);
    await user.click(within(row).getByRole('link', { name: /^Show/ }));
    const panel = await findPanel();
    expect(
      await within(panel).findByRole('button', { name: 'Steps and report' }),
    ).toBeInTheDocument();
    expect(within(panel).queryByRole('button', { name: /^Cancel/ })).toBeNull();
  });

  it('folds the steps of a success, but no loss or task', async () => {
    const run = running();
    run.steps[0].notes.push({ at: AT, text: '1 key is lost.', isLoss: true });
    const why = 'Recovered. Run `flux resume ks apps`.';
    show({ ...run, state: 'done', why }, '/?repair=run-1');
    const panel = await findPanel();
    await within(panel).findByText('flux resume ks apps', { selector: 'code' });
    expect(panel).toHaveTextContent('1 key is lost.');
    expect(panel).not.toHaveTextContent(/Approved by|took 3 s/);
    await expectNoViolations(panel);
    await user.click(within(panel).getByText('Steps and report'));
    expect(panel).toHaveTextContent(/Approved by ada.*took 3 s/);
    expect(panel).not.toHaveTextContent('Point of no return');
  });

  it('is listed however many came after it', async () => {
    const runs = Array.from({ length: 13 }, (_, id) => ({
      ...running(),
      id: String(id),
      state: 'stopped',
      why: `Run ${id}.`,
    }));
    show(running(), '/?tab=history');
    server.use(
      http.get('*/repairs', ({ request }) => {
        const start = Number(new URL(request.url).searchParams.get('cursor'));
        return HttpResponse.json({
          repairs: runs.slice(start, start + 6),
          nextCursor: runs[start + 6]?.id,
        });
      }),
    );
    for (const last of [5, 11]) {
      await screen.findByText(`Stopped. Run ${last}.`);
      await user.click(await screen.findByText('Show older operations'));
    }
    await screen.findByText('Stopped. Run 12.');
    expect(screen.getAllByText(/^Stopped\. Run/)).toHaveLength(13);
    expect(screen.queryByText('Show older operations')).toBeNull();
  });

  it('does not claim to be verified if the user must verify it', async () => {
    const run = running();
    run.steps[1] = { ...run.steps[1], endedAt: AT, outcome: 'unfinished' };
    const why = 'Not verified, as no repairToken is set.';
    show({ ...run, state: 'done', why }, '/?repair=run-1');
    const panel = await findPanel();
    const word = await within(panel).findByText('Done.');
    expect(word.parentElement).toHaveTextContent(`Done. ${why}`);
    expect(panel).toHaveTextContent('not finished, took');
  });

  it('shows how long an interrupted step ran', async () => {
    const endedAt = '2026-11-22T10:02:54Z';
    show(
      { ...running(), state: 'stopped', why: 'It was cancelled.', endedAt },
      '/?tab=history',
    );
    const table = await screen.findByRole('table', { name: 'Operations' });
    await user.click(within(table).getByRole('link', { name: /^Show/ }));
    const panel = await findPanel();
    await waitFor(() =>
      expect(panel).toHaveTextContent('not finished, took 30 s'),
    );
  });

  it('offers its backup to users who may download it', async () => {
    const ended: RepairRun = { ...running(), state: 'done' };
    const backend = show(ended, '/?repair=run-1');
    const name = 'consul-0-data.tar.gz';
    const backups = [{ name, bytes: 3 * 1024 ** 2, sha256: '0'.repeat(64) }];
    backend.repairBackups = { backups };
    const blobs: Blob[] = [];
    URL.createObjectURL = blob => `blob:${blobs.push(blob as Blob)}`;
    const names: string[] = [];
    jest
      .spyOn(HTMLAnchorElement.prototype, 'click')
      .mockImplementation(function save(this: HTMLAnchorElement) {
        names.push(this.download);
      });
    await user.click(await screen.findByText('Steps and report'));
    await user.click(
      await screen.findByRole('button', { name: `Download ${name}, 3 MiB` }),
    );
    await waitFor(() => expect(names).toEqual([name]));
    expect(blobs[0].size).toBe(name.length);
    jest.restoreAllMocks();
  });

  it('says why a user cannot download its backup', async () => {
    const ended: RepairRun = { ...running(), state: 'done' };
    const backend = show(ended, '/?repair=run-1');
    const backups = [{ name: 'consul-0.snap', bytes: 9, sha256: 'a' }];
    backend.repairBackups = { backups, off: 'You may not.' };
    await user.click(await screen.findByText('Steps and report'));
    await screen.findByText('You cannot download it. You may not.');
    expect(screen.queryByRole('button', { name: /^Download/ })).toBeNull();
  });

  it('is not assumed absent if the list cannot be loaded', async () => {
    const backend = new FakeBackend([consulView(3)]);
    const message = 'the database is locked';
    backend.repairsFailure = { status: 500, name: 'Error', message };
    server.use(...backend.handlers);
    renderWithBackend(<EntityStateful />, { entity: consulEntity });
    const section = await screen.findByRole('region', { name: 'Operations' });
    expect(section).toHaveTextContent(`whether one is running: ${message}`);
    backend.repairsFailure = undefined;
    backend.repairs = { repairs: [running()] };
    await user.click(
      within(section).getByRole('button', { name: 'Try again' }),
    );
    expect(
      await screen.findByRole('link', { name: 'View progress' }),
    ).toBeInTheDocument();
  });
});
