import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { RepairDriver } from '../__testUtils__/RepairDriver';

// Uses real HTTP to the practice cluster, and minutes of simulated time.
jest.setTimeout(600_000);

const QUORUM = { repair: 'quorum' } as const;
const KEY = '/v1/kv/before';

describe('two of three hosts that are permanently off', () => {
  let stage: RepairDriver;

  afterEach(() => stage.stop());

  const plan = async (): Promise<RepairPlanView> =>
    (await stage.api('/repair-plan?repair=quorum')).body;

  beforeEach(async () => {
    stage = await RepairDriver.start('claim', undefined, {
      access: { adminGroups: ['user:default/mock'] },
    });
  });

  /** Powers the hosts off, confirms that, and returns their nodes. */
  async function loseHosts(): Promise<string[]> {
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
    return nodes;
  }

  async function expectRecovered(id: string): Promise<void> {
    const run = await stage.ended(id);
    expect(`${run.state}: ${run.why}`).toMatch(/^done: Recovered the data/);
    for (const name of await stage.names())
      expect((await stage.ask(name, `${KEY}?raw&stale`))?.text).toBe('kept');
  }

  it('are given up with their node-local PVCs, and replaced', async () => {
    const nodes = await loseHosts();
    const id = await stage.repair();
    const waiting = await stage.until(async () => {
      const { body } = await stage.api(`/repairs/${id}`);
      const isWaiting =
        body.state === 'running' && !/^Not a voter/.test(body.why);
      return isWaiting ? undefined : body;
    });
    expect(waiting.why).toContain('Add 2 nodes: required pod anti-affinity');
    expect(waiting.plan.risks).toMatchObject([
      { code: 'HostDataGivenUp', isRequired: true },
    ]);

    // The hosts stand in for new ones. Their old data must not return.
    for (const node of nodes)
      await stage.act({ kind: 'node', node, verb: 'start' });
    await expectRecovered(id);
  });

  it('are given up while the backend keeps crashing, if the servers can share a node', async () => {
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
