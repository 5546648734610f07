import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { openDatabase } from '../../lib/database/openDatabase';
import { untilIdle } from '../../notifications/__testUtils__/startAlerts';
import { CLAIMS } from '../snapshots/__testUtils__/SimulatedApp';
import { HOUR, ToolRig } from './__testUtils__/ToolRig';
import { VeleroSnapshots } from './VeleroSnapshots';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ disableDocker: true });

it.each(databases.eachSupportedId())(
  'remembers the snapshots across a restart, until their Backup expires, in %p',
  async id => {
    const knex = await databases.init(id);
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    let now = 0;
    const stored = new VeleroSnapshots({
      knex,
      clock: { now: () => now } as any,
      logger: mockServices.logger.mock(),
    });
    const rig = new ToolRig(stored);
    const spec = { defaultVolumesToFsBackup: false, resourcePolicy: {} };
    const afterRestart = async () => {
      await untilIdle(knex);
      await stored.prune();
      await rig.restart();
      await rig.view();
      await rig.view();
      await untilIdle(knex);
      return (await rig.protection()).state;
    };
    rig.schedule();
    rig.onDriver('ebs.csi.aws.com');
    rig.backup('b1', 0, spec, { phase: 'InProgress' });
    for (const claim of CLAIMS) await rig.snapshot('b1', claim);
    rig.backup('b1', 0, spec, {
      csiVolumeSnapshotsAttempted: 2,
      csiVolumeSnapshotsCompleted: 2,
    });
    now = rig.now + 71 * HOUR;
    const kept = await afterRestart();
    now += 2 * HOUR;
    const pruned = await afterRestart();
    await rig.stop();
    expect([kept, pruned]).toEqual(['protected', 'unknown']);
  },
);
