import { createMockDirectory } from '@backstage/backend-test-utils';
import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { RepairDriver } from '../__testUtils__/RepairDriver';
import { testKey } from '../consulBackups/repository/__testUtils__/keys';

// Uses real HTTP to the practice cluster, and minutes of simulated time.
jest.setTimeout(600_000);

const QUORUM = { repair: 'quorum' } as const;
const KEY = '/v1/kv/before';

describe('two of three hosts that are permanently off', () => {
  let stage: RepairDriver;
  const store = createMockDirectory();

  beforeEach(() => store.clear());

  afterEach(() => stage.stop());

  const plan = async (): Promise<RepairPlanView> =>
    (await stage.api('/repair-plan?repair=quorum')).body;

  async function start(hasBackups = false): Promise<void> {
    stage = await RepairDriver.start('claim', undefined, {
      access: { adminGroups: ['user:default/mock'] },
      ...(hasBackups && {
        backups: {
          keys: [testKey(1)],
          store: { type: 'local', directory: store.path },
        },
      }),
    });
  }

  /** Powers the hosts off, and confirms that. */
  async function loseHosts(): Promise<void> {
    const [first, ...lost] = await stage.pods();
    const nodes = lost.map(it => it.spec.nodeName);
    await stage.ask(first.metadata.name, KEY, 'kept');
    for (const node of nodes)
      await stage.act({ kind: 'node', node, verb: 'power-cut' });
    const hosts = await stage.until(
      async () => {
        const listed = (await plan()).guards.flatMap(it => it.hosts ?? []);
        return listed.length === 2 ? listed : undefined;
      },
      undefined,
      5_000,
    );
    expect(JSON.stringify(await plan())).not.toContain('delete pvc');
    const { status } = await stage.api('/host-confirmations', {
      request: QUORUM,
      hosts: hosts.map(it => it.id),
      names: nodes,
    });
    expect(status).toBe(200);
    await stage.until(async () => {
      const { verdict } = (await stage.api('')).body;
      return verdict.reason === 'QuorumLost' || undefined;
    });
    stage.slowDownUntilGone(lost);
  }

  async function expectRecovered(id: string): Promise<void> {
    const run = await stage.ended(id);
    expect(`${run.state}: ${run.why}`).toMatch(/^done: Recovered the data/);
    for (const name of await stage.names())
      expect((await stage.ask(name, `${KEY}?raw&stale`))?.text).toBe('kept');
  }

  const runOf = async (id: string) => (await stage.api(`/repairs/${id}`)).body;
  const backups = async () => (await stage.api('/backups')).body.items;

  /** Starts the repair, and returns once it only lacks nodes. */
  async function repairUntilWaiting(): Promise<string> {
    await start(true);
    await loseHosts();
    const id = await stage.repair();
    expect((await stage.api('/backups', {})).status).toBe(409);
    const waiting = await stage.until(async () => {
      const run = await runOf(id);
      const isStuck = JSON.stringify(run.steps).includes('"obstacle"');
      return isStuck || run.state !== 'running' ? run : undefined;
    });
    expect(waiting.why).toContain('Add 2 nodes: required pod anti-affinity');
    expect(waiting.plan.risks).toMatchObject([
      { code: 'HostDataGivenUp', isRequired: true },
    ]);
    stage.statuses.hasFault = true;
    return id;
  }

  it('are given up with their node-local PVCs, and replaced much later', async () => {
    const id = await repairUntilWaiting();
    const automatic = await stage.until(async () =>
      (await backups()).find(it => it.trigger === 'after-repair'),
    );
    await stage.api('/backups', {});
    const manual = await stage.until(async () =>
      (await backups()).find(it => it.trigger === 'manual'),
    );
    for (const backup of [automatic, manual]) {
      expect(backup.counts.keys).toBe(1);
      expect(backup.afterLossAt).toBeUndefined();
    }
    const { verdict } = (await stage.api('')).body;
    expect(verdict.next.sentence).toMatch(/^Add a new node\. Wipe/);

    await stage.restartBackend();
    await stage.pass(11 * 60_000);
    const waited = await runOf(id);
    expect(waited.state).toBe('running');
    expect(waited.steps.at(-2).notes).toHaveLength(1);

    stage.world.store.update('configmaps', 'kube-system', 'failures', draft => {
      Object.assign(draft.data, { 'node-4': 'new', 'node-5': 'new' });
    });
    await expectRecovered(id);
  });

  it('are followed by the last host, which alerts and ends the wait', async () => {
    const id = await repairUntilWaiting();
    const alerts = () =>
      stage.statuses.alerts.filter(it => it.title.includes(stage.set)).length;
    await stage.until(async () => alerts() || undefined);
    const [{ spec }] = await stage.pods();
    await stage.act({ kind: 'node', node: spec.nodeName, verb: 'power-cut' });
    expect((await stage.ended(id)).state).toBe('needs-person');
    expect(alerts()).toBeGreaterThan(1);
    const { verdict } = (await stage.api('')).body;
    expect(verdict.sentence).toMatch(/for over three minutes.*not responding/);
  });

  it('are given up while the backend keeps crashing, if the servers can share a node', async () => {
    await start();
    const patch = { spec: { template: { spec: { affinity: null } } } };
    await stage.act({ kind: 'patch-set', patch });
    await stage.pass(120_000);
    await loseHosts();
    const deaths = stage.killAtEachBoundary();
    const id = await stage.repair();
    await expectRecovered(id);
    expect([...deaths].join()).toContain('give-up-hosts');
  });
});
