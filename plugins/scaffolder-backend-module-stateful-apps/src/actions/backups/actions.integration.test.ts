import { backupView, restorePlanView } from '@stateful-apps/engine/testUtils';
import { readFileSync } from 'fs';
import { resolve } from 'path';
import { parse } from 'yaml';
import { backendError } from '../../__testUtils__/backendError';
import { createHealthyHarness } from '../../__testUtils__/createHealthyHarness';
import { renderTemplateValues } from '../../__testUtils__/renderTemplateValues';

const BACKUP = 'stateful-apps:consul:backup';
const RESTORE = 'stateful-apps:consul:restore';
const REHEARSE = 'stateful-apps:consul:rehearse';
const ref = { cluster: 'practice', namespace: 'course', name: 'consul' };
const appId = 'practice/course/consul';

let rig;
let backups;
let repairs;

beforeEach(() => {
  rig = createHealthyHarness('consul');
  ({ backups, repairs } = rig.apps);
  backups.view.items = [
    backupView({ id: 'safety', trigger: 'safety' }),
    backupView({ id: 'upload', trigger: 'upload' }),
    backupView({ id: 'foreign', isForeign: true }),
    backupView({ id: 'newest' }),
    backupView({ id: 'older' }),
  ];
});

it('restores no damaged backup by default, but rehearses it again', async () => {
  backups.view.items[3].rehearsal = { state: 'failed', code: 'Damaged' };
  await rig.run(RESTORE, ref, { isDryRun: true });
  expect(rig.outputs.backupId).toBe('older');
  await rig.run(REHEARSE, ref, { isDryRun: true });
  expect(rig.outputs.backupId).toBe('newest');
});

describe.each([BACKUP, RESTORE, REHEARSE])('%s', action => {
  it('starts nothing in a dry run', async () => {
    await rig.run(action, ref, { isDryRun: true });
    expect(rig.log).toContain('Dry run');
    expect(rig.outputs.appId).toBe(appId);
    expect([...backups.started, ...repairs.runs]).toEqual([]);
  });

  it('does its work once if the task is recovered', async () => {
    await rig.run(action, ref);
    const outputs = { ...rig.outputs };
    backups.view.items.unshift(backupView({ id: 'later' }));
    await rig.run(action, ref);
    expect([...backups.started, ...repairs.runs]).toHaveLength(1);
    expect(rig.outputs.backupId).toBe(outputs.backupId);
    expect(rig.warnings.at(-1)).toMatch(
      /^This attempt .* start the template again/m,
    );
  });

  it('says why backups are disabled', async () => {
    backups.view.disabled = 'Set statefulApps.backups.enabled.';
    await expect(rig.run(action, ref)).rejects.toThrow(
      'Backups of course/consul on practice are disabled. Set statefulApps.backups.enabled.',
    );
  });
});

describe.each([
  [BACKUP, 'create'],
  [REHEARSE, 'rehearse'],
])('%s as a job', (action, operation) => {
  it('fails with the cause, and starts another when the task is retried', async () => {
    backups.failure = 'The store is full.';
    await expect(rig.run(action, ref)).rejects.toThrow(
      'failed. The store is full.',
    );
    backups.failure = undefined;
    await rig.run(action, ref);
    expect(backups.started).toHaveLength(2);
  });

  it('stops waiting at the timeout, and follows the same job when retried', async () => {
    backups.neverEnds = true;
    await expect(
      rig.run(action, { ...ref, timeoutSeconds: 60 }),
    ).rejects.toThrow('did not finish within 60 seconds');
    backups.neverEnds = false;
    await rig.run(action, ref);
    expect(backups.started).toHaveLength(1);
  });

  it('fails a dry run without the permission', async () => {
    backups.view.denied = { [operation]: 'Permission denied.' };
    await expect(rig.run(action, ref, { isDryRun: true })).rejects.toThrow(
      'Permission denied.',
    );
  });
});

describe('a backup', () => {
  it('gives the ID and size, also if the backend was briefly away', async () => {
    backups.readErrors = [await backendError(503, 'Restarting.')];
    await rig.run(BACKUP, ref);
    expect(rig.outputs).toEqual({ appId, backupId: 'backup-1', bytes: 2048 });
    expect(rig.log).toContain('Restarting. Retrying.');
  });

  it('is taken again if the backend has forgotten the earlier run', async () => {
    await rig.run(BACKUP, ref);
    backups.view.runs = [];
    await rig.run(BACKUP, ref);
    expect(rig.outputs.backupId).toBe('backup-2');
  });
});

describe('a rehearsal', () => {
  it('uses the newest backup of the app’s own data', async () => {
    await rig.run(REHEARSE, ref);
    expect(rig.outputs).toEqual({
      appId,
      backupId: 'newest',
      restoreMs: 120,
      counts: { keys: 3 },
    });
  });

  it('refuses an unknown or absent backup', async () => {
    await expect(rig.run(REHEARSE, { ...ref, backup: 'x' })).rejects.toThrow(
      'has no backup x',
    );
    backups.view.items = [];
    await expect(rig.run(REHEARSE, ref)).rejects.toThrow(
      'has no backup to use by default',
    );
  });
});

describe('a restore', () => {
  const requested = () => repairs.approvals.map(({ request }) => request);

  it('uses the backup from before a loss, and gives the safety backup', async () => {
    backups.view.recovery = { backupId: 'older' };
    repairs.end = { state: 'done', why: 'Keys match.', safetyBackup: 'undo' };
    await rig.run(RESTORE, ref);
    expect(requested()).toEqual([{ repair: 'restore', backup: 'older' }]);
    expect(rig.apps.calls.map(call => call.name)).not.toContain(
      'approveRepair',
    );
    expect(rig.outputs).toMatchObject({
      backupId: 'older',
      repairId: 'run-1',
      safetyBackupId: 'undo',
      summary: expect.stringMatching(
        /\[Undo the restore\]\(<https:\S+repair=restore&backup=undo>\)/,
      ),
      report: expect.stringContaining('Keys match.'),
    });
  });

  it.each([
    [{ keys: ['a,b', 'c&d', 'a,b'] }, { keys: ['a,b', 'c&d'] }],
    [{ prefix: ' /config/\n' }, { prefix: 'config/' }],
    [{}, {}],
  ])('links to the plan of %j', async (input, scope) => {
    await rig.run(RESTORE, { ...ref, backup: ' older ', ...input });
    expect(requested()).toEqual([
      { repair: 'restore', backup: 'older', ...scope },
    ]);
  });

  it.each([
    [{ repairId: 'run-1' }, 'backup: is required with repairId'],
    [{ keys: [] }, 'keys: must name at least one key'],
    [{ keys: Array(101).fill('a') }, 'keys: must name at most 100'],
    [{ keys: ['a'], prefix: 'b' }, 'prefix: cannot be combined with keys'],
  ])('refuses an invalid selection (%#)', async (input, message) => {
    await expect(rig.run(RESTORE, { ...ref, ...input })).rejects.toThrow(
      message,
    );
  });

  it('logs the changes of the selection before the approval', async () => {
    const warning = { message: 'Locks stay.', count: 1, names: ['jobs/a'] };
    const keys = { added: 0, changed: 2, removed: 0 };
    backups.diff = jest.fn(async () => ({
      changes: { warnings: [warning], keys, records: [] },
    }));
    await rig.run(RESTORE, { ...ref, prefix: 'jobs/' }, { isDryRun: true });
    expect(backups.diff.mock.calls[0][2]).toEqual({ prefix: 'jobs/' });
    expect(rig.log).toContain('Locks stay. Affected: 1.');
    expect(rig.log).not.toContain('jobs/a');
    expect(rig.log).toContain('Keys changed: 2.');
  });

  it('goes on if the cluster cannot be compared', async () => {
    backups.diff = async () => {
      throw await backendError(503, 'There is no leader.');
    };
    await rig.run(RESTORE, ref);
    expect(rig.log).toMatch(/the changes are unknown: .*no leader/);
    expect(requested()).toHaveLength(1);
  });

  it('ignores the approval of a different restore', async () => {
    rig.onSleep = () => {
      rig.onSleep = undefined;
      const request = { repair: 'restore', backup: 'newest', prefix: 'a/' };
      repairs.approve({ planId: 'read', request });
    };
    await expect(rig.run(RESTORE, ref)).rejects.toThrow('not approved in time');
  });

  it('does not default to a backup of a cluster that came back empty', async () => {
    const afterLossAt = '2026-11-22T09:00:00Z';
    backups.view.items.unshift(backupView({ id: 'empty', afterLossAt }));
    await expect(rig.run(RESTORE, ref)).rejects.toThrow('lacks the lost data');
  });

  it('does not take the prefix / for a restore of everything', async () => {
    await expect(rig.run(RESTORE, { ...ref, prefix: '/' })).rejects.toThrow(
      'must name a prefix',
    );
  });

  it('fails if the restore stops', async () => {
    repairs.end = { state: 'stopped', why: 'The safety backup failed.' };
    await expect(rig.run(RESTORE, ref)).rejects.toThrow(
      'The safety backup failed.',
    );
  });

  it('fails at once if a precheck fails or repairs are disabled', async () => {
    repairs.restorePlan = restorePlanView({
      refusedBy: 'BackupCompatible',
      guards: [
        { guard: 'BackupCompatible', outcome: 'fail', sentence: 'Too new.' },
      ],
    });
    await expect(rig.run(RESTORE, ref)).rejects.toThrow('failed. Too new.');
    repairs.off = { off: 'Enable them.', isOffForAll: true };
    await expect(rig.run(RESTORE, ref)).rejects.toThrow('Enable them.');
    expect(rig.now).toBe(0);
  });

  it.each([{}, { backup: 'older', prefix: 'config/' }])(
    'runs from the template with %j',
    async form => {
      const path =
        '../../../../../templates/restore-consul-cluster/template.yaml';
      const { spec } = parse(readFileSync(resolve(__dirname, path), 'utf8'));
      const values = { parameters: { app: ref, ...form }, steps: {} };
      const at = name => name.split('.').reduce((it, key) => it[key], values);
      for (const { id, action, input } of spec.steps) {
        await rig.run(action, renderTemplateValues(input, at), {
          step: { id },
        });
        backups.view.items.unshift(backupView({ id: `after-${id}` }));
        values.steps[id] = { output: { ...rig.outputs } };
      }
      expect(requested()).toEqual([
        { repair: 'restore', backup: 'newest', ...form },
      ]);
      for (const { content } of renderTemplateValues(spec.output.text, at)) {
        expect(content).toEqual(expect.any(String));
      }
    },
  );
});
