import {
  ConsulProbe,
  WebProbe,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  MemberOperation,
  MemberResponse,
} from '@stateful-apps/backstage-plugin-node';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { probeMember } from './probeMember';
import { ProbeTarget, probeTargets } from './probeTargets';

const SERVER: ProbeTarget = {
  ref: { cluster: 'one', namespace: 'course', name: 'consul' },
  kind: 'consul',
  pod: 'consul-0',
  podUid: 'uid-0',
  endpoint: { container: 'consul', scheme: 'http', port: 8500 },
};
const WEB: ProbeTarget = { ...SERVER, kind: 'web', pod: 'web-0' };

function answer(body: unknown, status = 200): MemberResponse {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return { status, contentType: 'text/html', body: Buffer.from(text) };
}

function self(state: string): MemberResponse {
  return answer({
    Config: { NodeID: 'node-id-0', NodeName: 'consul-0', Version: '1.22.5' },
    Stats: { raft: { state, term: '3', last_log_index: '812' } },
    Member: { Tags: { id: 'node-id-0' } },
  });
}

describe('probeMember', () => {
  const clock = new ManualClock();
  let gateway: FakeGateway;
  let answers: Partial<Record<MemberOperation, MemberResponse | Error>>;

  const ask = <T>(target: ProbeTarget) =>
    probeMember(
      gateway,
      clock,
      target,
      new AbortController().signal,
    ) as Promise<T>;

  beforeEach(() => {
    gateway = new FakeGateway();
    answers = {
      'consul-status-leader': answer('"10.0.0.1:8300"'),
      'consul-status-peers': answer(['10.0.0.1:8300']),
      'consul-agent-members': answer([{ Name: 'consul-0', Addr: '10.0.0.1' }]),
      'consul-agent-self': self('Leader'),
      'consul-raft-configuration': answer({ Servers: [] }),
      'consul-ca-roots': answer({ TrustDomain: 'first.consul' }),
      'consul-autopilot-health': answer(
        { Healthy: false, FailureTolerance: 0, Servers: [] },
        429,
      ),
    };
    gateway.members = async ({ operation }) => {
      const found = answers[operation];
      if (found instanceof Error) throw found;
      return found!;
    };
  });

  it("queries a Consul server's own view, and the leader's Autopilot health", async () => {
    const probe = await ask<ConsulProbe>(SERVER);
    expect(probe).toMatchObject({
      podUid: 'uid-0',
      at: '2026-11-22T10:00:00.000Z',
      leader: '10.0.0.1:8300',
      peers: ['10.0.0.1:8300'],
      raft: { state: 'Leader' },
      autopilot: { healthy: false, failureTolerance: 0 },
      errors: [],
    });
    expect(gateway.asked).toMatchObject([
      { pod: 'consul-0', timeoutMs: 3000, operations: { length: 5 } },
      { operations: ['consul-autopilot-health'] },
      { operations: ['consul-ca-roots'] },
    ]);
  });

  it.each([
    ['stateful-apps', /read\. Enable useAppSecrets .*, or set such a token/],
    ['Helm', /read\. Set one in statefulApps/],
  ])(
    'names the fix for a missing token in an app of %s',
    async (manager, fix) => {
      const { ref, statefulSet, pods } = loadFixture('consul-healthy');
      statefulSet.labels = {
        'app.kubernetes.io/managed-by': manager,
        'app.kubernetes.io/instance': ref.name,
      };
      answers['consul-agent-self'] = answer('Permission denied', 403);
      const [target] = probeTargets(ref, statefulSet, pods);
      const { errors } = await ask<ConsulProbe>(target);
      expect(errors).toMatchObject([{ message: expect.stringMatching(fix) }]);
    },
  );

  it('queries the stabilization time while a server has just become healthy', async () => {
    const healthSince = (StableSince: string) =>
      answer({
        Healthy: true,
        FailureTolerance: 1,
        Servers: [{ ID: 'node-id-0', Healthy: true, Voter: true, StableSince }],
      });
    answers['consul-autopilot-configuration'] = answer({
      ServerStabilizationTime: '40s',
    });
    answers['consul-autopilot-health'] = healthSince('2026-11-22T09:59:30Z');
    expect(await ask<ConsulProbe>(SERVER)).toMatchObject({
      stabilizationMs: 40_000,
      errors: [],
    });
    answers['consul-autopilot-health'] = healthSince('2026-11-22T09:50:00Z');
    expect(await ask<ConsulProbe>(SERVER)).not.toHaveProperty(
      'stabilizationMs',
    );
  });

  it('does not query Autopilot on a follower, where it hangs without a leader', async () => {
    answers['consul-agent-self'] = self('Follower');
    const probe = await ask<ConsulProbe>(SERVER);
    expect(probe.autopilot).toBeUndefined();
    expect(gateway.asked.flatMap(it => it.operations)).not.toContain(
      'consul-autopilot-health',
    );
  });

  it('takes the Raft configuration from agent/self where a restarted server answers no stale query', async () => {
    const latest_configuration =
      '[{Suffrage:Voter ID:a Address:10.0.0.1:8300} {Suffrage:Voter ID:b Address:10.0.0.2:8300}]';
    answers['consul-status-leader'] = answer('""');
    answers['consul-raft-configuration'] = answer('No cluster leader', 500);
    answers['consul-agent-members'] = answer([
      { Name: 'consul-0', Addr: '10.0.0.1', Tags: { id: 'a' } },
    ]);
    answers['consul-agent-self'] = answer({
      Config: { NodeID: 'a' },
      Stats: { raft: { state: 'Candidate', latest_configuration } },
    });
    expect((await ask<ConsulProbe>(SERVER)).raftServers).toMatchObject([
      { nodeId: 'a', node: 'consul-0', voter: true },
      { nodeId: 'b', node: '(unknown)', voter: true },
    ]);
  });

  it('requests a member list of more than 1 MiB again, with a higher limit', async () => {
    const members = Array.from({ length: 5000 }, (_, index) => ({
      Name: `node-${index}`,
      Addr: '10.0.0.1',
      Tags: { role: index === 4999 ? 'consul' : 'node', pad: 'x'.repeat(300) },
    }));
    answers['consul-agent-members'] = answer(members);
    const probe = await ask<ConsulProbe>(SERVER);
    expect(probe.errors).toEqual([]);
    expect(probe.members?.[0]).toMatchObject({
      name: 'node-4999',
      role: 'server',
    });
    expect(gateway.asked[1]).toMatchObject({
      operations: ['consul-agent-members'],
      maxBytes: 8 * 1024 * 1024,
    });
  });

  it('requests the path of a web server that its endpoint names', async () => {
    answers['web-page'] = answer('ok');
    await ask({ ...WEB, endpoint: { ...WEB.endpoint, path: '/healthz' } });
    expect(gateway.asked).toMatchObject([{ path: '/healthz' }]);
  });

  it('reports a failed request as an error of every operation', async () => {
    gateway.askMember = async () => {
      throw new GatewayError('gateway-missing', 'Not installed.');
    };
    const { errors } = await ask<ConsulProbe>(SERVER);
    expect(errors).toHaveLength(5);
    expect(errors[4]).toEqual({
      kind: 'failed',
      endpoint: 'GET /v1/operator/raft/configuration?stale',
      message: 'Cannot reach consul-0: Not installed.',
    });
  });

  it('keeps successful responses alongside errors', async () => {
    answers['consul-agent-members'] = new GatewayError('timeout', 'Took 3 s.');
    answers['consul-status-leader'] = answer('No cluster leader', 500);
    answers['consul-status-peers'] = answer('<html>', 200);
    answers['consul-raft-configuration'] = answer('Permission denied', 403);
    const probe = await ask<ConsulProbe>(SERVER);
    expect(probe.nodeId).toBe('node-id-0');
    expect(probe.errors.map(({ kind, endpoint }) => [kind, endpoint])).toEqual([
      ['no-leader', 'GET /v1/status/leader'],
      ['malformed', 'GET /v1/status/peers'],
      ['timeout', 'GET /v1/agent/members'],
      ['acl', 'GET /v1/operator/raft/configuration?stale'],
    ]);
    expect(probe.errors[2].message).toBe('Cannot reach consul-0: Took 3 s.');
  });

  it.each([
    [
      'forbidden',
      'no',
      'forbidden',
      /cannot get pods\/proxy in namespace course/,
    ],
    [
      'forbidden',
      'pods "consul-0" is forbidden: User "probe" cannot create resource "pods/portforward" in API group "" in the namespace "course"',
      'forbidden',
      /cannot create pods\/portforward in namespace course/,
    ],
    ['untrusted', 'The certificate of', 'tls', /The certificate of/],
    ['unreachable', 'connection refused', 'refused', /connection refused/],
    ['unreachable', 'x509: unknown authority', 'tls', /x509/],
    ['too-large', 'More than 1 MiB.', 'too-large', /1 MiB/],
    ['gateway-missing', 'Not installed.', 'failed', /Not installed/],
  ] as const)('maps %s (%s) to %s', async (reason, text, kind, message) => {
    gateway.members = async () => {
      throw new GatewayError(reason, text);
    };
    for (const target of [SERVER, WEB]) {
      const { errors } = await ask<ConsulProbe>(target);
      expect(errors[0].kind).toBe(kind);
      expect(errors[0].message).toMatch(message);
    }
  });

  it('keeps that RBAC denied the port-forward', async () => {
    gateway.members = async () => {
      throw new GatewayError('timeout', 'No response.', {
        isForwardDenied: true,
      });
    };
    const { errors } = await ask<ConsulProbe>(SERVER);
    expect(errors[0]).toMatchObject({ kind: 'timeout', isForwardDenied: true });
  });

  it("requests a web server's page, and keeps its hash and title", async () => {
    answers['web-page'] = answer('<title>Hello</title>', 404);
    const probe = await ask<WebProbe>(WEB);
    expect(probe).toEqual({
      kind: 'web',
      podUid: 'uid-0',
      at: '2026-11-22T10:00:00.000Z',
      status: 404,
      title: 'Hello',
      contentType: 'text/html',
      bytes: 20,
      sha256:
        'f04bd5d7c9c711548315b51f40e3aad0c49b6f43de69df8183686db8878f6619',
      errors: [],
    });
  });

  it('names the Secret of a token that Consul rejects', async () => {
    const tokenSecret = 'Secret course/consul-acl';
    answers['consul-agent-self'] = {
      ...answer('ACL not found', 403),
      tokenSecret,
    };
    expect((await ask<ConsulProbe>(SERVER)).errors).toContainEqual(
      expect.objectContaining({ rejectedTokenSource: tokenSecret }),
    );
  });

  it('reports a 403 with an unreadable token as an ACL error', async () => {
    const message = 'The ACL token cannot be read.';
    answers['web-page'] = new GatewayError('unreadable', message, {
      status: 403,
    });
    const { errors } = await ask<WebProbe>(WEB);
    expect(errors).toMatchObject([{ kind: 'acl', message }]);
  });

  it.each([
    [
      'forbidden',
      /cannot get pods\/proxy in namespace course.*--cluster one --add --health-namespaces course.*dedicated probe/,
    ],
    ['unauthorized', /rejects the credential.*Renew the cluster's token/],
  ] as const)('advises differently when %s', async (kind, advice) => {
    answers['web-page'] = new GatewayError(kind, 'No.');
    const { errors } = await ask<WebProbe>(WEB);
    expect(errors).toMatchObject([
      { kind, message: expect.stringMatching(advice) },
    ]);
  });
});
