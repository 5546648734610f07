import { BackupDriver } from '../__testUtils__/BackupDriver';
import { PEER_CHANGE_NOTE } from '../gateway/snapshotRefusal';

jest.setTimeout(180_000);

describe('an idle Consul whose Raft peers have just changed', () => {
  let stage: BackupDriver;
  let backup: string;

  const keys = async () =>
    (await stage.ask('consul-0', '/v1/kv/?recurse')).text;

  const raft = async () =>
    JSON.parse((await stage.ask('consul-1', '/v1/agent/self')).text).Stats.raft;

  beforeEach(async () => {
    stage = await BackupDriver.start();
    await stage.put('kept', 'value');
    backup = (await stage.backUp()).backupId;
    // Starts just after a barrier, so that the refusal lasts.
    const { last_log_index: index, state } = await raft();
    await stage.until(async () => (await raft()).last_log_index !== index);
    const follower = state === 'Leader' ? 'consul-2' : 'consul-1';
    await stage.act({
      kind: 'delete-pods',
      pods: [follower],
      graceSeconds: 30,
    });
    await stage.pass(5_000);
    await stage.verdict('Healthy');
    const { text } = await stage.ask('consul-0', '/v1/snapshot');
    if (!text.includes('wait until the configuration entry'))
      throw new Error('Consul did not refuse the snapshot.');
  });
  afterEach(() => stage.stop());

  it("is backed up and compared after the leader's barrier, without a write", async () => {
    const before = await keys();
    const [started, diff] = await Promise.all([
      stage.backUp(),
      stage.api(`/backups/${backup}/diff`),
    ]);
    const { body: run } = await stage.api(`/backups/runs/${started.id}`);
    expect(run.state).toBe('succeeded');
    expect(
      Date.parse(run.finishedAt) - Date.parse(run.startedAt),
    ).toBeGreaterThan(10_000);
    expect(diff.body).toMatchObject({
      totals: { unchanged: 1 },
      changes: { records: [] },
    });
    expect(await keys()).toBe(before);
  });

  it.each([{}, { prefix: 'kept' }])(
    'is restored with a safety backup: %j',
    async selection => {
      const run = await stage.repair({
        repair: 'restore',
        backup,
        ...selection,
      });
      expect(run).toMatchObject({
        state: 'done',
        safetyBackup: expect.any(String),
      });
      expect(JSON.stringify(run.steps)).toContain(PEER_CHANGE_NOTE);
      const { runs } = await stage.list();
      expect(runs.filter(({ state }) => state === 'failed')).toEqual([]);
    },
  );
});
