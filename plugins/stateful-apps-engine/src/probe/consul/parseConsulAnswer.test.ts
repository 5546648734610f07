import * as fc from 'fast-check';
import { readFileSync } from 'fs';
import { join } from 'path';
import { ConsulOperation } from '../../common';
import { CONSUL_ENDPOINTS } from './CONSUL_ENDPOINTS';
import { parseConsulAnswer } from './parseConsulAnswer';

const OPERATIONS = Object.keys(CONSUL_ENDPOINTS) as ConsulOperation[];

function recorded(name: string): Uint8Array {
  return readFileSync(
    join(__dirname, '../../__fixtures__/answers', `${name}.json`),
  );
}

function kubernetesStatus(code: number, message: string): string {
  return JSON.stringify({ kind: 'Status', apiVersion: 'v1', code, message });
}

describe('parseConsulAnswer', () => {
  it('parses the responses of a real server', () => {
    expect(
      parseConsulAnswer('consul-status-leader', 200, recorded('leader')).facts,
    ).toEqual({ leader: expect.stringMatching(/^10\.244\.\d+\.\d+:8300$/) });
    expect(
      parseConsulAnswer('consul-status-peers', 200, recorded('peers')).facts
        ?.peers,
    ).toHaveLength(3);
    expect(
      parseConsulAnswer('consul-agent-members', 200, recorded('members')).facts
        ?.members?.[0],
    ).toEqual({
      name: expect.stringMatching(/^consul-\d$/),
      address: expect.stringMatching(/^10\.244\./),
      port: 8301,
      status: 'alive',
      role: 'server',
      nodeId: expect.stringMatching(/^[0-9a-f-]{36}$/),
      build: '1.22.5',
      datacenter: 'dc1',
    });
    expect(
      parseConsulAnswer('consul-agent-self', 200, recorded('self')).facts,
    ).toEqual({
      nodeId: expect.stringMatching(/^[0-9a-f-]{36}$/),
      nodeName: 'consul-0',
      gossipCounters: '3/0/0/4',
      address: '10.244.3.10',
      build: '1.22.5',
      datacenter: 'dc1',
      leader: '10.244.3.10:8300',
      raft: {
        servers: ['10.244.3.10', '10.244.2.9', '10.244.1.10'].map(host => ({
          nodeId: expect.stringMatching(/^[0-9a-f-]{36}$/),
          address: `${host}:8300`,
          voter: true,
        })),
        state: 'Leader',
        term: 2,
        lastLogIndex: expect.any(Number),
        lastLogTerm: 2,
        commitIndex: expect.any(Number),
        appliedIndex: expect.any(Number),
        snapshotIndex: 0,
        numPeers: 2,
        protocolVersion: 3,
        lastContactMs: 0,
      },
      config: {
        dataDir: '/consul/data',
        client: '0.0.0.0',
        httpPort: 8500,
        httpsPort: -1,
        bootstrapExpect: 3,
        retryJoin:
          'provider=k8s label_selector="app=consul" namespace="common-fixtures"',
        retryJoinAddresses: [expect.stringMatching(/^provider=k8s /)],
        devMode: false,
        isReadReplica: false,
        maxTrailingLogs: 250,
        rejoinAgeMaxMs: 7 * 24 * 3_600_000,
        encrypt: false,
        acl: false,
        minQuorum: 0,
        leavesOnTerminate: false,
        stabilizationMs: 10_000,
      },
    });
    const { facts } = parseConsulAnswer(
      'consul-raft-configuration',
      200,
      recorded('raft-configuration'),
    );
    expect(facts?.raftServers).toHaveLength(3);
    expect(facts?.raftServers?.filter(server => server.leader)).toHaveLength(1);
    expect(
      parseConsulAnswer(
        'consul-autopilot-health',
        200,
        recorded('autopilot-health'),
      ).facts?.autopilot,
    ).toMatchObject({ healthy: true, failureTolerance: 1 });
  });

  it.each([
    ['of one that was recovered', ['0', '0'], ['812', '9'], [812, 9]],
    ['of an empty one', ['0', '0'], ['0', '0'], [0, 0]],
    ['that goes on after a snapshot', ['815', '10'], ['812', '9'], [815, 10]],
  ])('finds the end of a log %s', (_, log, snapshot, [index, term]) => {
    const raft = {
      ...{ last_log_index: log[0], last_log_term: log[1] },
      ...{ last_snapshot_index: snapshot[0], last_snapshot_term: snapshot[1] },
    };
    const said = JSON.stringify({ Config: { NodeID: 'a' }, Stats: { raft } });
    const { facts } = parseConsulAnswer('consul-agent-self', 200, said);
    expect(facts?.raft).toMatchObject({
      lastLogIndex: index,
      lastLogTerm: term,
    });
  });

  it.each([
    ['dc1', '1', undefined],
    ['dc1', '2', true],
    ['dc0', '1', true],
  ])(
    'sees other datacenters: primary %s, %s known',
    (PrimaryDatacenter, known, isFederated) => {
      const self = {
        Config: { NodeID: 'a', Datacenter: 'dc1', PrimaryDatacenter },
        Stats: { consul: { known_datacenters: known } },
      };
      const said = JSON.stringify(self);
      const { facts } = parseConsulAnswer('consul-agent-self', 200, said);
      expect(facts?.isFederated).toBe(isFederated);
    },
  );

  it.each([
    [true, undefined],
    [false, true],
    [undefined, undefined],
  ])('detects a client: Server %s', (Server, isClient) => {
    const said = JSON.stringify({ Config: { NodeID: 'a', Server } });
    const { facts } = parseConsulAnswer('consul-agent-self', 200, said);
    expect(facts?.isClient).toBe(isClient);
  });

  const configOf = (DebugConfig: object, Stats = {}) => {
    const self = { Config: { NodeID: 'a' }, DebugConfig, Stats };
    const said = JSON.stringify(self);
    return parseConsulAnswer('consul-agent-self', 200, said).facts;
  };

  it('drops malformed configuration values, and keeps the rest', () => {
    const facts = configOf(
      {
        ACLsEnabled: 'true',
        AutopilotMinQuorum: -1,
        BootstrapExpect: 0,
        ClientAddrs: [5, '10.0.0.1\u001b[2J', '::1'],
        DataDir: '/data; reboot',
        HTTPPort: 65536,
        HTTPSPort: 8501,
        LeaveOnTerm: null,
        RetryJoinLAN: {},
      },
      { serf_lan: { encrypted: 1 } },
    );
    expect(facts).toEqual({
      nodeId: 'a',
      config: { client: '10.0.0.1 ::1', httpsPort: 8501 },
    });
  });

  it('detects a bootstrap server, and drops cloud credentials', () => {
    const facts = configOf({
      // Consul reports this for -bootstrap-expect=1.
      Bootstrap: true,
      BootstrapExpect: 0,
      RetryJoinLAN: ['provider=aws access_key_id=canary', 'consul-1'],
    });
    expect(facts?.config).toEqual({
      bootstrapExpect: 1,
      retryJoin: 'provider=aws and 1 more',
      retryJoinAddresses: ['provider=aws', 'consul-1'],
    });
  });

  it.each([
    { TLS: { HTTPS: { CAFile: '/tls/ca.crt' } } },
    // The format before Consul 1.12.
    { CAFile: '/tls/ca.crt' },
  ])('reads the CA file: %j', config => {
    expect(configOf(config)?.config).toEqual({ caFile: '/tls/ca.crt' });
  });

  it('treats an empty leader as no leader', () => {
    expect(parseConsulAnswer('consul-status-leader', 200, '""').facts).toEqual({
      leader: '',
    });
  });

  it('reads the current server stabilization time', () => {
    const read = (body: object) =>
      parseConsulAnswer(
        'consul-autopilot-configuration',
        200,
        JSON.stringify(body),
      );
    expect(read({ ServerStabilizationTime: '1m30s' }).facts).toEqual({
      stabilizationMs: 90_000,
    });
    expect(read({}).error?.kind).toBe('malformed');
  });

  it('parses an unhealthy autopilot response with status 429', () => {
    const body = JSON.stringify({ Healthy: false, FailureTolerance: 0 });
    expect(
      parseConsulAnswer('consul-autopilot-health', 429, body).facts?.autopilot,
    ).toEqual({ healthy: false, failureTolerance: 0, servers: [] });
    expect(
      parseConsulAnswer('consul-autopilot-health', 429, 'slow down').error
        ?.kind,
    ).toBe('failed');
  });

  it.each([
    ['acl', 403, 'Permission denied: token lacks operator:read'],
    ['no-leader', 500, 'No cluster leader'],
    ['no-leader', 500, 'Raft leader not found in server lookup mapping'],
    ['failed', 500, 'something else'],
    ['forbidden', 403, kubernetesStatus(403, 'pods "consul-0" is forbidden')],
    ['unreachable', 404, kubernetesStatus(404, 'pods "consul-0" not found')],
    ['unreachable', 400, kubernetesStatus(400, 'address not allowed')],
    [
      'refused',
      503,
      kubernetesStatus(
        503,
        'error trying to reach service: dial tcp 10.0.0.1:8500: connect: connection refused',
      ),
    ],
    [
      'timeout',
      503,
      kubernetesStatus(
        503,
        'error trying to reach service: dial tcp 10.0.0.1:8500: i/o timeout',
      ),
    ],
    [
      'tls',
      503,
      kubernetesStatus(
        503,
        'error trying to reach service: tls: first record does not look like a TLS handshake',
      ),
    ],
    ['tls', 400, 'Client sent an HTTP request to an HTTPS server.'],
    ['malformed', 200, '<html>not consul</html>'],
    ['malformed', 200, '{"Servers":"none"}'],
    ['malformed', 200, '{"Servers":[{"ID":"only"}]}'],
  ])('returns %s for status %i and %j', (kind, status, body) => {
    const { error } = parseConsulAnswer(
      'consul-raft-configuration',
      status,
      body,
    );
    expect(error).toEqual({
      kind,
      endpoint: 'GET /v1/operator/raft/configuration?stale',
      message: expect.stringMatching(/^.{20,400}$/),
    });
  });

  // As Consul 1.22 says it.
  it.each([
    [
      'consul-agent-self',
      'Permission denied: anonymous token lacks permission \'agent:read\' on "consul-0". The anonymous token is used implicitly when a request does not specify a token.',
      /^Consul requires a token with agent:read\. Set one/,
    ],
    [
      'consul-raft-configuration',
      "Permission denied: token with AccessorID '1f2e' lacks permission 'operator:read'",
      /^The token in .* lacks operator:read\.$/,
    ],
    // As Consul 1.14.11 says it if there is no token.
    [
      'consul-raft-configuration',
      "Permission denied: token with AccessorID '00000000-0000-0000-0000-000000000002' lacks permission 'operator:read'",
      /^Consul requires a token with operator:read\. Set one/,
    ],
    [
      'consul-agent-members',
      'ACL not found',
      /does not recognize the token in/,
    ],
    [
      'consul-agent-self',
      'rpc error making call: ACL system must be bootstrapped before making any requests that require authorization: ACL not found',
      /does not recognize the token in/,
    ],
  ] as const)(
    'names the ACL permission that %s requires: %s',
    (operation, said, words) => {
      expect(parseConsulAnswer(operation, 403, said).error).toMatchObject({
        kind: 'acl',
        message: expect.stringMatching(words),
      });
    },
  );

  it('treats an empty member list as denied by ACLs', () => {
    expect(parseConsulAnswer('consul-agent-members', 200, '[]').error).toEqual({
      kind: 'acl',
      endpoint: 'GET /v1/agent/members',
      message: expect.stringMatching(/node:read\. .* lacks it or is not set/),
    });
  });

  it.each([
    ['consul-agent-self', 500, 'rpc error making call.\n'],
    [
      'consul-status-leader',
      502,
      '{"kind":"Status","message":"error trying to reach service: EOF."}',
    ],
  ] as const)(
    'ends the message for %s with one full stop (%i)',
    (operation, status, text) => {
      const { error } = parseConsulAnswer(operation, status, text);
      expect(error?.message).toMatch(/\w\. [A-Z]/);
      expect(error?.message).not.toContain('..');
    },
  );

  it('refuses what is too large without reading it', () => {
    expect(
      parseConsulAnswer(
        'consul-agent-members',
        200,
        new Uint8Array(1024 * 1024 + 1),
      ).error?.kind,
    ).toBe('too-large');
  });

  it.each([
    ['"never"', undefined],
    ['"0"', 0],
    ['"80.330766ms"', 80],
    ['"1m30.5s"', 90500],
    ['"1h0m0s"', 3600000],
    ['"12µs"', 0],
    ['"5 apples"', undefined],
    ['12', undefined],
  ])('reads a last contact of %s', (text, expected) => {
    const body = `{"Config":{"NodeID":"a"},"Stats":{"raft":{"state":"Follower","last_contact":${text}}}}`;
    expect(
      parseConsulAnswer('consul-agent-self', 200, body).facts?.raft
        ?.lastContactMs,
    ).toBe(expected);
  });

  it.each(OPERATIONS)('%s handles arbitrary input', async operation => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 100, max: 599 }),
        fc.oneof(fc.string(), fc.json(), fc.uint8Array()),
        (status, body) => {
          const { facts, error } = parseConsulAnswer(operation, status, body);
          expect((facts === undefined) !== (error === undefined)).toBe(true);
          expect(JSON.stringify({ facts, error })).not.toMatch(
            /[\p{Cc}\p{Bidi_C}]/u,
          );
        },
      ),
    );
  });

  it('is not fooled by keys of Object.prototype', () => {
    const body =
      '[{"Name":"a","Addr":"b","Tags":{"__proto__":{"role":"consul"}},"__proto__":{"Status":1}}]';
    expect(
      parseConsulAnswer('consul-agent-members', 200, body).facts?.members?.[0],
    ).toMatchObject({ status: 'none', role: 'client' });
    expect(({} as Record<string, unknown>).role).toBeUndefined();
  });
});
