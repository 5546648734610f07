import { RepairDriver } from '../__testUtils__/RepairDriver';

// Uses real HTTP to the practice cluster, and minutes of simulated time.
jest.setTimeout(600_000);

const TOKEN = '00000000-0000-4000-8000-00000000c0de';
const ACL = {
  enabled: true,
  default_policy: 'deny',
  tokens: { initial_management: TOKEN, agent: TOKEN },
};
const ARGS = [
  ...['agent', '-server', '-bootstrap-expect=3', '-client=0.0.0.0'],
  '-retry-join=provider=k8s label_selector="app=consul" namespace=course',
  '-data-dir=/consul/data',
];

describe('a rebuild after quorum loss', () => {
  let stage: RepairDriver;

  afterEach(() => stage.stop());

  /** Writes a key, loses two servers, repairs, and reads the key again. */
  async function rebuild(flags = '') {
    const consul = (words: string) =>
      stage.during(
        stage.type(`kubectl -n course exec consul-0 -- consul ${words}`),
      );
    await consul(`kv put ${flags} before kept`);
    const pods = ['consul-1', 'consul-2'];
    await stage.act({ kind: 'delete-pods', pods, graceSeconds: 0 });
    const run = await stage.ended(await stage.repair());
    expect(`${run.state}: ${run.why}`).toMatch(
      /^done: Recovered the data of \S+ Every server has it and accepts writes\. Any writes /,
    );
    expect((await consul(`kv get ${flags} before`)).output).toBe('kept\n');
    return { run, consul };
  }

  it('restores through another HTTP port', async () => {
    const container = { args: [...ARGS, '-http-port=8080'] };
    stage = await RepairDriver.start('container', undefined, { container });
    const { run } = await rebuild('-http-addr=127.0.0.1:8080');
    expect(run.plan.strategy).toBe('save-and-rebuild');
  });

  it('restores with the snapshotToken if only the agents report ACLs', async () => {
    const value = JSON.stringify({ acl: ACL });
    stage = await RepairDriver.start('container', undefined, {
      container: {
        args: ARGS,
        // Expanded by the kubelet, so that the manifest shows no setting.
        env: [
          { name: 'SETTINGS', value },
          { name: 'CONSUL_LOCAL_CONFIG', value: '$(SETTINGS)' },
        ],
      },
      consul: [
        {
          ...{ namespace: 'course', name: 'consul', allowPlainHttp: true },
          token: 'a-read-token-that-no-new-cluster-knows',
          snapshotToken: TOKEN,
        },
      ],
    });
    const { consul } = await rebuild(`-token=${TOKEN}`);
    const marker = `kv get -token=${TOKEN} stateful-apps/restored`;
    expect((await consul(marker)).output).toContain('No key exists');
    expect(await stage.findSecrets(TOKEN)).toEqual([]);
  });

  it('reconnects a client agent and counts it', async () => {
    stage = await RepairDriver.start('container');
    const [{ status }] = await stage.pods();
    await stage.during(
      stage.type(
        `kubectl -n course run shop --image=hashicorp/consul:1.22 --restart=Never -- consul agent -data-dir=/consul/data -retry-join=${status.podIP}`,
      ),
    );
    await stage.pass(20_000);
    const { run, consul } = await rebuild();
    expect(run.steps.flatMap(it => it.notes.map(({ text }) => text))).toContain(
      'Client agents reconnected: 1 of 1.',
    );
    expect((await consul('members')).output).toMatch(/^shop .* alive /m);
  });
});
