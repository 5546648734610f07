import { mockCredentials } from '@backstage/backend-test-utils';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import { ActionHarness } from '../__testUtils__/ActionHarness';
import { startRealApps } from '../__testUtils__/startRealApps';
import { systemClock } from '../lib/wait';

// Real HTTP all the way to the practice cluster, which runs in this process.
jest.setTimeout(180_000);

const ref = { cluster: 'practice', namespace: 'course', name: 'consul' };
const reason = 'Test';

describe('actions on the practice cluster', () => {
  let cluster: PracticeCluster;
  let backend: { apps: StatefulAppsService; stop: () => Promise<void> };
  let rig: ActionHarness;

  beforeAll(async () => {
    // Real-time speed: a pod with a start time in the future would count as not
    // having responded yet.
    cluster = await startPracticeCluster();
    // With a token that Consul rejects, only a server's own CLI knows the voters.
    const consul = [
      {
        namespace: 'course',
        name: 'guarded',
        token: 'a',
        allowPlainHttp: true,
      },
    ];
    backend = await startRealApps(cluster, { consul });
    rig = new ActionHarness(backend.apps, systemClock);
    await rig.run('stateful-apps:wait-ready', ref);
  });

  afterAll(async () => {
    await backend?.stop();
    await cluster?.close();
  });

  beforeEach(() => {
    rig = new ActionHarness(backend.apps, systemClock);
  });

  const uidOf = (ordinal: number) =>
    cluster.store.get('pods', 'course', `consul-${ordinal}`)?.metadata.uid;

  it('restarts one server, and ends once all of them vote again', async () => {
    const before = [0, 1, 2].map(uidOf);
    await rig.run('stateful-apps:pod:restart', { ...ref, ordinal: 1, reason });
    const after = [0, 1, 2].map(uidOf);
    expect(after.map((uid, index) => uid === before[index])).toEqual([
      true,
      false,
      true,
    ]);
    expect(rig.log).toContain('consul-1 was restarted.');
    await rig.run('stateful-apps:consul:rejoin', { ...ref, reason });
    expect(rig.outputs.removed).toEqual([]);
  });

  it('repairs nothing if quorum is intact', async () => {
    await rig.run('stateful-apps:consul:repair', ref);
    expect(rig.outputs.repaired).toBe(false);
  });

  it('backs up, rehearses, and restores three keys once the plan is approved', async () => {
    // After the restart changed the Raft peers, Consul takes no snapshot until the next write.
    const written = await fetch(
      `${cluster.url}/api/v1/namespaces/course/pods/consul-0:8500/proxy/v1/kv/written`,
      {
        method: 'PUT',
        headers: { Authorization: `Bearer ${cluster.tokens.repair}` },
        body: 'value',
      },
    );
    expect(written.status).toBe(200);
    await rig.run('stateful-apps:consul:backup', ref);
    const { backupId } = rig.outputs;
    await rig.run('stateful-apps:consul:rehearse', {
      ...ref,
      backup: backupId,
    });
    expect(rig.outputs.counts).toHaveProperty('keys');

    const keys = ['written', 'a,b', 'c&d'];
    const restoring = rig.run('stateful-apps:consul:restore', {
      ...ref,
      backup: backupId,
      keys,
    });
    const approve = async () => {
      while (!rig.log.includes('approve the plan'))
        await systemClock.sleep(100);
      const request = { repair: 'restore', backup: backupId, keys };
      const options = { credentials: mockCredentials.user() };
      const plan = await backend.apps.getRepairPlan(ref, request, options);
      const { id: planId, expiresAt } = plan;
      await backend.apps.approveRepair(
        ref,
        {
          request,
          planId,
          expiresAt,
          name: 'consul',
          acceptsLoss: true,
          reason,
        },
        options,
      );
    };
    await Promise.all([restoring, approve()]);
    expect(rig.log).toContain(`The restore of backup ${backupId} is done.`);
    expect(rig.outputs.safetyBackupId).toEqual(expect.any(String));
  });

  it('lists the voters of a new cluster with ACLs', async () => {
    const guarded = { ...ref, name: 'guarded' };
    const choices = { preset: 'course', acls: true, tls: false };
    await rig.run('stateful-apps:consul:create', { ...guarded, ...choices });
    await rig.run('stateful-apps:wait-ready', guarded);
    for (const ordinal of [0, 1, 2]) {
      expect(rig.lines).toContain(`  guarded-${ordinal}  voter`);
    }
    expect(rig.log).not.toContain('voter: unknown');
  });
});
