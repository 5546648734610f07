import { BackupDriver } from '../__testUtils__/BackupDriver';

jest.setTimeout(300_000);

describe('two frozen Consul servers', () => {
  let stage: BackupDriver;
  let frozenAt: number;

  const signal = async (which: 'STOP' | 'CONT') => {
    for (const ordinal of [1, 2]) {
      const pod = `${stage.set}-${ordinal}`;
      await stage.act({ kind: 'signal-server', pod, signal: which });
    }
  };
  const status = async () => (await stage.api('')).body.verdict;

  beforeAll(async () => {
    stage = await BackupDriver.start({
      data: 'claim',
      async prepare(it) {
        it.annotate('stateful-apps.io/expected-owner', 'shop');
        // Without a readiness probe, a frozen server is MemberFailed after a minute.
        const httpGet = { path: '/v1/status/leader', port: 8500 };
        const containers = [{ name: 'consul', readinessProbe: { httpGet } }];
        const patch = { spec: { template: { spec: { containers } } } };
        await it.act({ kind: 'patch-set', patch });
        await it.pass(600_000);
      },
    });
    await signal('STOP');
    frozenAt = stage.now();
  });
  afterAll(() => stage.stop());

  it('require action after three minutes', async () => {
    await stage.verdict('QuorumAway');
    // Probes time out in real time, so the outage is timed from when it was seen.
    while ((await status()).state !== 'needs-person') {
      expect(stage.now() - frozenAt).toBeLessThan(540_000);
      await stage.pass(2_000, 250);
    }
    const since = Date.parse((await status()).since);
    expect(since).toBeGreaterThan(frozenAt - 1_000);
    expect(stage.now() - since).toBeGreaterThanOrEqual(180_000);
    expect(stage.now() - since).toBeLessThan(220_000);
    expect(await status()).toMatchObject({
      state: 'needs-person',
      reason: 'QuorumAway',
      sentence: expect.stringContaining('Waiting may still help.'),
    });
    expect((await status()).next.requests).toBeUndefined();
  });

  it('notify the owners after the usual delay', async () => {
    expect(stage.notifications).toEqual([]);
    await stage.pass(90_000, 250);
    expect(stage.notifications.map(it => it.payload.title)).toEqual([
      expect.stringMatching(/requires action$/),
    ]);
  });

  it('keep the upgrade loop waiting, even if it accepts an unhealthy app', async () => {
    const [{ spec }] = await stage.pods();
    const response = await stage.during(
      fetch(`${stage.backends[0].url}/forecast`, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify({
          type: 'drain-node',
          cluster: 'practice',
          node: spec.nodeName,
          accept: ['unhealthy', 'data-lost'].map(
            it => `course/${stage.set}=${it}`,
          ),
        }),
      }),
    );
    const { gate, items } = await response.json();
    expect(items).toContainEqual(
      expect.objectContaining({ state: 'needs-person' }),
    );
    expect(gate).toEqual({
      decision: 'wait',
      findings: [expect.stringContaining('three minutes')],
      notes: [expect.stringContaining('course/consul: Reduced capacity')],
    });
  });

  it('still require action after a restart of the backend', async () => {
    await stage.backends[0].stop();
    await stage.addBackend();
    const { verdict } = await stage.verdict('QuorumAway');
    expect(verdict.state).toBe('needs-person');
  });

  it('are healthy once they continue', async () => {
    await signal('CONT');
    await stage.verdict('Healthy');
    expect(stage.notifications).toHaveLength(1);
  });
});
