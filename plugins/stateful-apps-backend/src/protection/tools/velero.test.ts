/* eslint jest/expect-expect: ["error", { "assertFunctionNames": ["expect*"] }] */
import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import { toolRemains } from '../../deletedApps/toolRemains';
import { CLAIMS } from '../snapshots/__testUtils__/SimulatedApp';
import recorded from './__fixtures__/velero-1.14.0-csi.json';
import { HOUR, ToolRig } from './__testUtils__/ToolRig';

const CSI = { defaultVolumesToFsBackup: false };
const counters = (attempted: number, completed = attempted) => ({
  csiVolumeSnapshotsAttempted: attempted,
  csiVolumeSnapshotsCompleted: completed,
});
const SELECTED = { ...CSI, labelSelector: { matchLabels: {} } };

let rig: ToolRig;
beforeEach(() => {
  rig = new ToolRig();
  rig.schedule();
  rig.onDriver('ebs.csi.aws.com');
});
afterEach(() => rig.stop());

async function expectState(state: string, reason = '') {
  expect(await rig.protection()).toMatchObject({
    state,
    reason: expect.stringContaining(reason),
  });
}

describe('a Backup with CSI snapshots', () => {
  async function seen(claims: string[], status = {}, isReady = true) {
    rig.backup('b1', 0, SELECTED, { phase: 'InProgress' });
    const listed = [];
    for (const claim of claims)
      listed.push(await rig.snapshot('b1', claim, isReady));
    rig.backup('b1', 0, SELECTED, { ...counters(2), ...status });
    return listed;
  }

  it("protects with its driver's location, and its snapshots are not the app's", async () => {
    rig.onDriver('rbd.csi.ceph.com');
    expect(await seen(CLAIMS)).toEqual([undefined, undefined]);
    expect(await rig.protection()).toMatchObject({
      state: 'protected',
      survives: { node: 'yes', namespace: 'yes', cluster: 'no' },
      schedule: { tool: 'Velero schedule nightly', nextAt: rig.ago(-24) },
    });
    rig.onDriver('topolvm.io');
    await expectState('local');
  });

  it('proves only the PVCs whose snapshot was ready', async () => {
    await seen([CLAIMS[0]]);
    await expectState('unknown', 'none of www-web-1 was seen');
    await rig.restart();
    await seen(CLAIMS, {}, false);
    await expectState('unknown', 'none of www-web-0 was seen');
  });

  it('fails for the PVC that its completed snapshots leave out', async () => {
    await seen([CLAIMS[0]], { phase: 'PartiallyFailed', ...counters(2, 1) });
    await expectState('failing', 'no snapshot of www-web-1');
  });

  it('takes no snapshot from after its end', async () => {
    const completionTimestamp = rig.ago(0);
    rig.backup('b1', 1, SELECTED, { ...counters(2), completionTimestamp });
    rig.now += HOUR;
    for (const claim of CLAIMS) await rig.snapshot('b1', claim);
    await expectState('unknown');
  });

  it.each([
    [CSI, counters(2), 'protected'],
    [CSI, counters(2, 1), 'unknown'],
    [CSI, { ...counters(2), phase: 'PartiallyFailed' }, 'unknown'],
    [CSI, { volumeSnapshotsAttempted: 2 }, 'unknown'],
    [SELECTED, counters(2), 'unknown'],
    [{ ...CSI, resourcePolicy: {} }, counters(2), 'unknown'],
    [{}, counters(2), 'unknown'],
  ])('of %j with only the counters %j is %s', async (spec, status, state) => {
    rig.backup('b1', 2, spec, status);
    await expectState(state);
  });

  it.each([
    ['is newer', it => (it.creationTimestamp = rig.ago(1))],
    [
      'is excluded',
      it => (it.labels = { 'velero.io/exclude-from-backup': 'true' }),
    ],
    ['has no CSI volume', it => (it.volumeName = 'other')],
    [
      "is beside another PVC's file-system backup",
      () => rig.copy('b1', { claims: [CLAIMS[1]] }),
    ],
  ])('has no counters for a PVC that %s', async (_, change) => {
    rig.backup('b1', 2, CSI, counters(2));
    change(rig.app.claim(CLAIMS[0]));
    expect((await rig.protection()).state).not.toBe('protected');
  });

  it.each([
    ['has the data', () => seen(CLAIMS)],
    ['probably has the data', () => rig.backup('b1', 0, CSI, counters(2))],
  ])('%s after a loss, with steps', async (words, backUp) => {
    await backUp();
    await rig.view();
    rig.now += HOUR;
    rig.app.replaceClaim(CLAIMS[0]);
    rig.onDriver('ebs.csi.aws.com');
    const view = await rig.view();
    expect(view.verdict.sentence).toContain(`b1 ${words} of www-web-0`);
    expect(view.protection!.restores![0].steps[0].command).toContain(
      'volumesnapshots',
    );
  });
});

describe('no false alarm', () => {
  const put = (
    name: string,
    hours: number,
    metadata = {},
    spec = {},
    status = {},
  ) =>
    rig.put('backups', name, {
      metadata: {
        labels: { 'velero.io/schedule-name': 'nightly' },
        ...metadata,
      },
      spec: {
        storageLocation: 'default',
        defaultVolumesToFsBackup: true,
        ...spec,
      },
      status: {
        phase: 'Completed',
        startTimestamp: rig.ago(hours),
        expiration: rig.ago(-500),
        ...status,
      },
    });
  const saved = (hours: number, lasted = 0) => {
    const completionTimestamp = rig.ago(hours - lasted);
    put(
      'b1',
      hours,
      { creationTimestamp: rig.ago(hours) },
      {},
      { completionTimestamp },
    );
    rig.copy('b1');
  };

  it('for an upload that takes as long as the last one, until it takes far longer', async () => {
    saved(29, 5);
    rig.backup('b2', 5, {}, { phase: 'WaitingForPluginOperations' });
    expect(await rig.protection()).toMatchObject({
      state: 'protected',
      schedule: { isRunning: true },
    });
    rig.now += 5 * HOUR;
    await expectState('failing', 'is overdue');
  });

  it('for a failed Backup that excludes the namespace', async () => {
    put('b1', 2, {}, { excludedNamespaces: ['course'] }, { phase: 'Failed' });
    await expectState('unprotected', 'excludes the namespace course');
  });

  it('for a Schedule that has gained the namespace since', async () => {
    put('b1', 2, {}, { includedNamespaces: ['other'] });
    const fieldsV1 = { 'f:spec': { 'f:template': {} } };
    rig.put('schedules', 'nightly', {
      metadata: { managedFields: [{ time: rig.ago(1), fieldsV1 }] },
      spec: { schedule: '@daily' },
    });
    await expectState('unknown', 'has not finished a backup');
  });

  it("for the server's volume policy", async () => {
    const annotations = {
      'velero.io/global-backup-volume-policy-configmap': 'all',
    };
    put('b1', 2, { annotations });
    await expectState('unprotected', 'resource policy may skip');
  });

  it("for another cluster's Backups of the same Schedule, which prove nothing either", async () => {
    const synced = { completionTimestamp: rig.ago(1) };
    put('staging', 1, {}, CSI, { ...synced, ...counters(2) });
    await expectState('unknown', 'has not finished a backup');
    saved(2);
    put('later', 1, {}, {}, synced);
    await expectState('protected', 'b1');
  });

  it('for a Schedule that skipped its run when it was unpaused', async () => {
    saved(100);
    rig.schedule({}, { lastSkipped: rig.ago(1) });
    await expectState('unknown', 'is catching up');
    rig.now += 28 * HOUR;
    await expectState('failing', 'is overdue');
  });

  it('but the remains of a deleted app name the Backup of a PVC that it kept', async () => {
    saved(2);
    await rig.view();
    const claimUids = CLAIMS.map(it => rig.app.claim(it)!.uid);
    const app: any = {
      ref: rig.app.objects.ref,
      last: { claims: CLAIMS, claimUids },
    };
    expect(
      toolRemains(rig.watcher, app, CLAIMS, rig.now).restores,
    ).toMatchObject([{ backup: 'b1', claims: CLAIMS }]);
  });
});

/** Velero 1.14.0 ran each Schedule once. */
it.each([
  ['nightly', 'orders', 'protected', 'took snapshots of all PVCs'],
  ['slow', 'orders', 'failing', 'has errors, and no snapshot of www-web-0'],
  ['broken', 'orders', 'failing', 'has errors, and no snapshot of www-web-0'],
  ['classless', 'orders', 'failing', 'requires a VolumeSnapshotClass'],
  ['rest', 'excluded', 'unprotected', 'excludes the namespace course'],
  ['excluded', 'excluded', 'unprotected', 'excludes the namespace course'],
])(
  'the recorded Schedule %s makes an app in %s %s',
  async (name, namespace, state, reason) => {
    rig.now = Date.parse('2027-01-10T01:00:00Z');
    rig.gateway.remove('schedules', 'nightly');
    rig.gateway.remove('backupstoragelocations', 'default');
    rig.onDriver('csi.stateful-cluster.test', 'velero-stored', 'storage');
    const own = [...recorded.items, ...recorded.snapshots].filter(
      it =>
        it.metadata.name === 'default' ||
        JSON.stringify(it.metadata).includes(`"${name}`),
    );
    for (const it of own) {
      const text = JSON.stringify(it)
        .replace(new RegExp(`(?<!name":)"${namespace}"`, 'g'), '"course"')
        .replaceAll('data-db-', 'www-web-');
      rig.put(
        `${it.kind.toLowerCase()}s` as ResourceName,
        it.metadata.name,
        JSON.parse(text),
      );
      await rig.view();
    }
    await expectState(state, reason);
  },
);

describe('after a loss', () => {
  const offered = async () => (await rig.view()).verdict.sentence;
  function backUp(name: string) {
    rig.now += HOUR;
    rig.backup(name, 0);
    rig.copy(name);
  }
  async function lose() {
    await rig.view();
    rig.now += HOUR;
    rig.app.replaceClaim(CLAIMS[0]);
    await rig.view();
  }

  it('offers no Backup of the empty volume, if that is lost too', async () => {
    backUp('data');
    await lose();
    backUp('empty');
    await lose();
    expect(await offered()).toContain('backup data has the data');
  });

  it("prefers the PVC's own Backup to a newer one of its name, which is only probable", async () => {
    const claim = rig.app.claim(CLAIMS[0])!;
    const { uid } = claim;
    backUp('own');
    claim.uid = 'in-staging';
    backUp('staging');
    claim.uid = uid;
    await lose();
    expect(await offered()).toContain('backup own has the data');
    rig.gateway.remove('backups', 'own');
    expect(await offered()).toContain('backup staging probably has the data');
  });

  it("names the last dump from before, also after the CronJob's next run", async () => {
    const lastSuccessfulTime = rig.ago(0);
    rig.cronJob({ lastSuccessfulTime });
    await lose();
    rig.now += HOUR;
    rig.cronJob({ lastSuccessfulTime: rig.ago(0) });
    const { verdict, protection } = await rig.view();
    expect(verdict.sentence).toContain(`www-web-0 from ${lastSuccessfulTime}`);
    expect(verdict.next!.sentence).toContain('patch cronjob dump');
    expect(protection!.newestAt).toBe(lastSuccessfulTime);
  });
});
