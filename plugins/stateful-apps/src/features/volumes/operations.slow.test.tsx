import { COPY_KEYS } from '@stateful-apps/backstage-plugin-common/internal';
import { planRepair, withOperation } from '@stateful-apps/engine/operations';
import {
  assessApp,
  loadFixture,
  withSnapshots,
} from '@stateful-apps/engine/testUtils';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { userEvent } from '@testing-library/user-event';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { chooseInRow } from '../../__testUtils__/subTabs';
import { formatTime } from '../../model/format';
import { AppBoard } from '../app/AppBoard';
import { DeletedSets } from '../deletedApps/DeletedSets';

describe('volume operations', () => {
  const server = mockServer();
  const user = userEvent.setup();

  function show(
    path: string,
    change?: (inputs: ReturnType<typeof loadFixture>) => void,
  ) {
    const inputs = loadFixture('web-two-identities');
    for (const each of inputs.storageClasses) each.allowVolumeExpansion = true;
    for (const each of inputs.persistentVolumes) each.source = 'csi';
    change?.(inputs);
    const backend = new FakeBackend([
      withOperation({ view: assessApp(inputs, 1), inputs }, {}),
    ]);
    const plan = planRepair(inputs, { repair: 'expand-volumes', size: '2Gi' })!;
    backend.repairPlan = { ...plan, id: 'plan', asOf: inputs.now };
    server.use(...backend.handlers);
    renderWithBackend(<AppBoard app={inputs.ref} />, { path });
    return backend;
  }

  /** Opens the newest set, and returns the row of a replica's PVC. */
  async function rowOf(replica: string) {
    const points = await screen.findByLabelText('Restore points', {
      selector: 'table',
    });
    await user.click(points.querySelector('[aria-expanded]')!);
    return within(points).getByText(replica).closest('tr')!;
  }

  it('offers no approval until the plan for the typed size is reviewed', async () => {
    const backend = show('/?tab=volumes');
    await user.click(await screen.findByText('Expand volumes…'));
    await screen.findByLabelText(/^Reason/);
    await user.clear(screen.getByLabelText('New size'));
    await user.type(screen.getByLabelText('New size'), '5 GiB');
    expect(screen.queryByLabelText(/^Reason/)).toBeNull();
    await waitFor(() =>
      expect(backend.plansAsked).toContain('?repair=expand-volumes&size=5Gi'),
    );
    expect(await screen.findByLabelText(/^Reason/)).toBeVisible();
  });

  it('shows the commands if an RBAC permission is missing', async () => {
    const backend = show('/?repair=expand-volumes&size=2Gi');
    backend.repairPlan!.missingAccess = 'Cannot patch persistentvolumeclaims.';
    await screen.findByText(/Cannot patch persistentvolumeclaims/);
    expect(screen.getByRole('dialog')).toHaveTextContent('patch pvc www-web-0');
    expect(screen.queryByLabelText(/^Reason/)).toBeNull();
  });

  it('offers the rescue of a Terminating PVC next to the status', async () => {
    show('/', ({ claims, now }) => (claims[1].deletionTimestamp = now));
    expect(
      await screen.findByText('Rescue the data of PVC www-web-1…'),
    ).toBeVisible();
  });

  it('shows the PVCs of a stopped app as its data', async () => {
    show('/?tab=volumes', inputs => {
      withSnapshots(inputs).statefulSet.replicas = 0;
      inputs.pods = [];
    });
    expect(await screen.findByText(/These PVCs keep its data/)).toBeVisible();
    expect(screen.getByText('www-web-1')).toBeVisible();
    expect(screen.queryByText(/no volumes|Leftover|^Delete…/)).toBeNull();
  });

  it('opens the copy of one replica', async () => {
    const backend = show('/?tab=protection', withSnapshots);
    await chooseInRow(await rowOf('web-1'), 'Open a copy…');
    await waitFor(() =>
      expect(backend.plansAsked).toContain(
        '?repair=copy-snapshot&snapshot=first&ordinal=1',
      ),
    );
    await screen.findByLabelText(/^Reason/);
    const dialog = within(screen.getByRole('dialog'));
    const name = /^Open a copy of web-1 from .*\d:\d\d/;
    expect(dialog.getByRole('heading', { name })).toBeVisible();
    expect(dialog.getByRole('button', { name })).toBeVisible();
  });

  it('shows how to enter a copy and when it expires, and opens its deletion', async () => {
    const expiresAt = '2030-01-02T03:04:05.000Z';
    const backend = show('/?tab=protection', inputs => {
      const owner = { kind: 'Pod', name: 'web-copy', uid: 'copy' };
      inputs.events.push({
        involved: owner,
        type: 'Warning',
        reason: 'Failed',
        message: 'No such image',
        lastTimestamp: inputs.now,
      });
      withSnapshots(inputs).snapshots!.copyClaims = [
        {
          ...inputs.claims[0],
          owner,
          creationTimestamp: '2030-01-01T03:04:05Z',
          annotations: { [COPY_KEYS.snapshot]: 'first' },
        },
      ];
    });
    expect(await screen.findByText(/exec -it web-copy -- sh$/)).toBeVisible();
    expect(
      screen.getByText(/^Pod web-copy has the data of web-0/),
    ).toHaveTextContent(
      `It expires at ${formatTime(expiresAt).replace(/\s/g, ' ')}`,
    );
    expect(screen.getByText(/not running.* No such image/)).toBeVisible();
    await user.click(await screen.findByLabelText('Delete the copy'));
    await waitFor(() =>
      expect(backend.plansAsked).toContain('?repair=delete-copy'),
    );
  });

  it('lists a set as one row, which opens to the restore of one replica', async () => {
    const backend = show('/?tab=protection', withSnapshots);
    expect(
      (await screen.findByText('Restore all…')).closest('tr'),
    ).toHaveTextContent('Manual first2 PVCs');
    expect(screen.queryByText(/www-web-0-first/)).toBeNull();
    const row = await rowOf('web-0');
    expect(row).toHaveTextContent('VolumeSnapshot www-web-0-first');
    await user.click(within(row).getByText('Restore…'));
    await waitFor(() =>
      expect(backend.plansAsked).toContain(
        '?repair=restore-volumes&snapshot=first&ordinal=0',
      ),
    );
  });

  it('reaches a set that is older than the first page, and deletes it', async () => {
    const backend = show('/?tab=protection', inputs => {
      const { items } = withSnapshots(inputs).snapshots;
      const newer = {
        ...items[0],
        isReady: false,
        takenAt: '2099-01-01T00:00:00Z',
      };
      for (let i = 0; i < 10; i++)
        items.push({ ...newer, name: `s${i}`, set: `s${i}` });
    });
    const older = await screen.findByText('Show older restore points (1)');
    expect(screen.queryByText(/^Restore( all)?…/)).toBeNull();
    await user.click(older);
    expect(older).not.toBeInTheDocument();
    await chooseInRow(screen.getByText('first').closest('tr')!, 'Delete set…');
    await waitFor(() =>
      expect(backend.plansAsked).toContain(
        '?repair=delete-snapshot&snapshot=first',
      ),
    );
  });

  it('marks a set by its worst test, and tests the chosen replica', async () => {
    const backend = show('/?tab=protection', withSnapshots);
    const [view] = backend.views;
    const test = { state: 'never', reason: '' } as const;
    view.protection = { state: 'unprotected', reason: '', test };
    const [first, second] = view.snapshots!.items;
    first.test = 'failed';
    second.test = 'passed';
    const bodies: unknown[] = [];
    server.use(
      http.post('*/restore-tests', async ({ request }) => {
        bodies.push(await request.json());
        return HttpResponse.json({}, { status: 202 });
      }),
    );
    expect(
      (await screen.findByText('Restore all…')).closest('tr'),
    ).toHaveTextContent('Failed (1 of 2 PVCs)');
    const row = await rowOf(`web-${second.ordinal}`);
    expect(row).toHaveTextContent('Files readable');
    await chooseInRow(row, 'Test');
    await waitFor(() =>
      expect(bodies).toEqual([{ snapshot: 'first', ordinal: second.ordinal }]),
    );
  });

  it('does not conclude from missing snapshots that there is no backup', async () => {
    show(
      '/?tab=protection',
      inputs => (withSnapshots(inputs).snapshots.items = []),
    );
    expect(
      await screen.findByText(/Another tool may keep backups/),
    ).toBeVisible();
  });

  it('warns before the command that deletes the PVCs of a deleted StatefulSet', async () => {
    const backend = new FakeBackend([]);
    backend.leftovers.items.push({
      ref: { cluster: 'one', namespace: 'shop', name: 'store' },
      claims: [{ name: 'data-store-0', phase: 'Bound' }],
      snapshots: [{ name: 'nightly', claim: 'data-store-0' }],
      warning: 'The last copy.',
      command: 'kubectl delete pvc data-store-0',
    });
    server.use(...backend.handlers);
    renderWithBackend(<DeletedSets filter={{}} />, {});
    await user.click(await screen.findByText('Show how to delete them'));
    expect(document.body).toHaveTextContent(
      /nightly.*same name and owner.*The last copy.*kubectl delete pvc/,
    );
  });
});
