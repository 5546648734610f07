import { createConsulSet } from '../../world/testing/consulSet';
import { makeCertificates } from '../../world/testing/__testUtils__/makeCertificates';
import { TestCluster } from '../../world/testing/TestCluster';

const TOKEN = '11111111-2222-3333-4444-555555555555';

function start(more: readonly string[], servers = 1) {
  const cluster = new TestCluster(1, { world: false });
  createConsulSet(cluster, 'solo', { servers, more });
  return cluster;
}

const status = (cluster: TestCluster) =>
  cluster.pod('solo-0')?.status.containerStatuses[0];

describe('An agent of Consul', () => {
  it.each([
    ['-bogus=1', 'flag provided but not defined: -bogus'],
    [
      '-bootstrap-expect=x',
      'invalid value "x" for flag -bootstrap-expect: strconv.Atoi: parsing "x": invalid syntax',
    ],
    [
      '-bootstrap-expect=-1',
      '==> bootstrap_expect cannot be -1. Must be greater than or equal to zero',
    ],
    ['extra', '==> Unexpected extra arguments: [extra]'],
    [
      '-hcl=nonsense { a = 1 }',
      '==> failed to parse flags-0.hcl: 1 error occurred:\n\t* invalid config key nonsense',
    ],
    [
      '-hcl=autopilot { min_quorum ',
      "==> failed to parse flags-0.hcl: At 1:24: key 'min_quorum' expected start of object ('{') or assignment ('=')",
    ],
    [
      '-hcl=autopilot { min_quorum = "x" }',
      "'autopilot.min_quorum' expected type 'uint', got unconvertible type 'string'",
    ],
    [
      '-config-file=/nope.json',
      '==> config: Open failed on /nope.json. open /nope.json: no such file or directory',
    ],
    [
      '-encrypt=abc',
      '==> encrypt has invalid key: illegal base64 data at input byte 0',
    ],
    [
      '-hcl=tls { defaults { verify_incoming = true } }',
      '==> VerifyIncoming set but no CA certificates were provided',
    ],
    [
      '-hcl=tls { defaults { cert_file = "/a" key_file = "/b" } }',
      '==> Failed to load cert/key pair: open /a: no such file or directory',
    ],
  ])('refuses %s and is started again and again', (flag, words) => {
    const cluster = start([flag]);
    cluster.advance(9);
    expect(status(cluster)).toMatchObject({
      ready: false,
      state: { waiting: { reason: 'CrashLoopBackOff' } },
      lastState: { terminated: { exitCode: 1, reason: 'Error' } },
    });
    expect(cluster.log('solo-0', true)).toContain(words);
    cluster.advance(60);
    expect(status(cluster).restartCount).toBeGreaterThan(2);
  });

  it('is a whole cluster when it is alone', async () => {
    const cluster = start([]);
    cluster.advance(20);
    expect(cluster.log('solo-0')).toContain(
      'BootstrapExpect is set to 1; this is the same as Bootstrap mode.',
    );
    const exec = (...args: string[]) =>
      cluster.exec('solo-0', 'consul', ...args);
    expect((await exec('kv', 'put', 'a', '1')).exitCode).toBe(0);
    expect((await exec('kv', 'get', 'a')).stdout).toBe('1\n');
    expect(
      JSON.parse(
        (await cluster.request('solo-0', '/v1/operator/autopilot/health')).text,
      ),
    ).toMatchObject({ Healthy: true, FailureTolerance: 0 });
  });

  it.each([5, 9])('makes a cluster of %i', async servers => {
    const cluster = start([], servers);
    cluster.advance(90);
    const health = await cluster.request(
      'solo-0',
      '/v1/operator/autopilot/health',
    );
    const { Servers, FailureTolerance } = JSON.parse(health.text);
    expect(Servers.filter(({ Voter }: any) => Voter)).toHaveLength(servers);
    expect(FailureTolerance).toBe((servers - 1) / 2);
  });

  it('lets later sources count, and lists grow', async () => {
    const cluster = start([
      '-datacenter=flag',
      '-hcl=datacenter = "last" # wins\nui_config { enabled = true }',
      '-hcl=retry_join = ["10.0.0.1", "10.0.0.2"]',
      '-hcl=leave_on_terminate = true',
    ]);
    cluster.advance(20);
    const { text } = await cluster.request('solo-0', '/v1/agent/self');
    expect(JSON.parse(text).DebugConfig).toMatchObject({
      Bootstrap: true,
      BootstrapExpect: 0,
      Datacenter: 'last',
      LeaveOnTerm: true,
      UIConfig: { Enabled: true },
      RetryJoinLAN: [
        expect.stringContaining('provider=k8s'),
        '10.0.0.1',
        '10.0.0.2',
      ],
    });
  });

  it.each([
    [2, 2],
    [3, 3],
  ])(
    'with min_quorum %i keeps %i voters of three when one is lost',
    async (minQuorum, kept) => {
      const cluster = new TestCluster(1, { world: false });
      createConsulSet(cluster, 'solo', { servers: 3, minQuorum });
      cluster.advance(90);
      const servers = async (pod: string): Promise<any[]> => {
        const path = '/v1/operator/raft/configuration';
        return JSON.parse((await cluster.request(pod, path)).text).Servers;
      };
      const before = await servers('solo-0');
      const leader = before.find(({ Leader }) => Leader).Node;
      const lost = before.find(({ Leader }) => !Leader).Node;
      cluster.core.machines.cutPower(cluster.pod(lost)?.spec.nodeName);
      cluster.advance(30);
      expect(await servers(leader)).toHaveLength(kept);
    },
  );

  it('has no tokens before there is a leader', async () => {
    const cluster = new TestCluster(1, { world: false });
    createConsulSet(cluster, 'solo', { servers: 1, expect: 3, token: TOKEN });
    cluster.advance(20);
    const members = await cluster.exec('solo-0', 'consul', 'members');
    expect(members.stderr).toBe(
      'Error retrieving members: Unexpected response code: 403 (ACL system must be bootstrapped before making any requests that require authorization: ACL not found)\n',
    );
    cluster.deletePod('solo-0');
    cluster.advance(5);
    // The preStop hook lacks permission to leave and fails, but the container
    // still stops.
    expect(cluster.events('FailedPreStopHook')).toHaveLength(1);
  });

  it('is not trusted with a certificate that has ended', async () => {
    const cluster = new TestCluster(1, { world: false });
    createConsulSet(cluster, 'solo', {
      certificates: await makeCertificates(
        ['server.dc1.consul'],
        '2026-11-22T08:00:00Z',
      ),
    });
    cluster.advance(60);
    expect(cluster.log('solo-0')).toContain(
      'x509: certificate has expired or is not yet valid: current time 2026-11-22T09:',
    );
    const { text } = await cluster.request('solo-0', '/v1/status/leader', {
      scheme: 'https',
      port: 8501,
    });
    expect(text).toBe('""');
  });

  it('makes keys and validates configurations', async () => {
    const cluster = start([]);
    cluster.advance(5);
    const sh = (line: string) => cluster.exec('solo-0', 'sh', '-c', line);
    const { stdout } = await sh('consul keygen');
    expect(Buffer.from(stdout.trim(), 'base64')).toHaveLength(32);
    await sh(
      `echo '{"data_dir": "/x", "encrypt": "${stdout.trim()}"}' > /tmp/a.json`,
    );
    expect(await sh('consul validate /tmp/a.json')).toEqual({
      stdout: 'Configuration is valid!\n',
      stderr: '',
      exitCode: 0,
    });
    await sh(`echo '{"data_dir": "/x"' > /tmp/b.json`);
    expect(await sh('consul validate /tmp')).toEqual({
      stdout: '',
      stderr:
        'Config validation failed: failed to parse /tmp/b.json: unexpected end of JSON input\n',
      exitCode: 1,
    });
  });
});
