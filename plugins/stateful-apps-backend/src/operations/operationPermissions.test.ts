import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { OPERATIONS } from '@stateful-apps/backstage-plugin-common/internal';
import { readRepairSettings } from '../lib/repairSettings';
import { AuthorizedRepairService } from './AuthorizedRepairService';

const ref = { cluster: 'one', namespace: 'course', name: 'web' };
const call = { credentials: mockCredentials.user() };
const settings = readRepairSettings(
  mockServices.rootConfig({
    data: {
      permission: { enabled: true },
      statefulApps: {
        repair: {
          enabled: true,
          backupKey: 'a key of more than 32 characters for tests',
          clusters: [{ name: 'one', namespaces: ['course'] }],
        },
      },
    },
  }),
  { isDatabaseTemporary: false },
);

function service(isDenied, loss) {
  return new AuthorizedRepairService({
    settings,
    auth: mockServices.auth(),
    inner: {
      plan: async () => ({ loss }),
      start: async (_, approval) => ({ ...approval, approval, steps: [] }),
    },
    inputs: { inputsOf: () => undefined },
    authorizer: {
      matcher:
        async ({ name }) =>
        () =>
          !isDenied(name),
      refusalOf: async ({ name }, _ref, _credentials, setUid) =>
        isDenied(name, setUid) ? name : undefined,
    },
  });
}

it('requires backup.restore to restore a snapshot, but not to take one', async () => {
  const repairs = service(name => name.endsWith('backup.restore'));
  const request = { repair: 'restore-volumes', snapshot: 'first' };
  expect((await repairs.plan(ref, request, call)).missingAccess).toContain(
    'backup.restore',
  );
  await expect(repairs.start(ref, { request }, call)).rejects.toThrow(
    'backup.restore',
  );
  await expect(
    repairs.start(ref, { request: { repair: 'snapshot-volumes' } }, call),
  ).resolves.toBeDefined();
});

it.each(['restore-volumes', 'copy-snapshot', 'delete-snapshot'])(
  "keeps %s of an earlier app's snapshot from the present owner",
  async repair => {
    const ofEarlierApp = (_, setUid) => setUid !== undefined;
    const approval = {
      request: { repair, snapshot: 'first' },
      acceptsForeignBackup: true,
    };
    const foreign = { isForeignBackup: true };
    await expect(
      service(ofEarlierApp, foreign).start(ref, approval, call),
    ).rejects.toThrow('snapshot.download');
    const own = await service(ofEarlierApp).start(ref, approval, call);
    expect(own.approval.acceptsForeignBackup).toBeUndefined();
    expect(
      (await service(() => false, foreign).start(ref, approval, call)).approval,
    ).toEqual(approval);
  },
);

const FURTHER = {
  restore: ['backup.restore'],
  'restore-volumes': ['backup.restore'],
  'copy-snapshot': ['backup.rehearse'],
  update: ['app.create', 'app.delete'],
  upgrade: ['app.create', 'app.delete'],
};

describe.each(['quorum', 'restore', ...Object.keys(OPERATIONS)])(
  '%s',
  repair => {
    const request = { repair, image: 'other/consul:1.22.5' };
    const refusal = answer =>
      answer.then(
        it => it.missingAccess ?? '',
        error => error.message,
      );

    it.each([
      'app.read',
      'repair.execute',
      'backup.restore',
      'backup.rehearse',
      'app.create',
      'app.delete',
      'snapshot.download',
    ])('without %s', async denied => {
      const repairs = service(name => name.endsWith(denied));
      const namesIt = expect.stringContaining(denied);
      const expected = base =>
        [base, ...(FURTHER[repair] ?? [])].includes(denied) ? namesIt : '';
      expect(await refusal(repairs.plan(ref, request, call))).toEqual(
        expected('app.read'),
      );
      expect(await refusal(repairs.start(ref, { request }, call))).toEqual(
        expected('repair.execute'),
      );
    });
  },
);
