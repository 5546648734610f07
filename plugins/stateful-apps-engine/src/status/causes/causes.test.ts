import { loadFixture } from '../../__fixtures__';
import { readRecording } from '../../__testUtils__/readRecording';
import { assessApp } from '../assessApp';
import { matchCause } from './CAUSES';
import { causesInLog, suspectLogs } from './sightings';

const WRONG_KEY =
  '[ERROR] agent.server.memberlist.lan: memberlist: failed to receive: No installed keys could decrypt the message';

describe('the table of causes', () => {
  it.each([
    [
      'RaftDatabaseCorrupt',
      'Error starting agent: error="Failed to start Consul server: Failed to start Raft: invalid database"',
    ],
    [
      'RaftWalCorrupt',
      'Failed to start Raft: fail to open write-ahead-log: WAL is corrupt: failed to read header: EOF',
    ],
    [
      'RaftWalCorrupt',
      'Failed to start Raft: fail to open write-ahead-log: failed to open wal-meta.db: invalid database',
    ],
    [
      'RaftStoreCorrupt',
      'panic: invalid freelist page: 0, page type is unknown<00>',
    ],
    [
      'RaftSnapshotUnreadable',
      'Failed to start Raft: failed to load any existing snapshots',
    ],
    [
      'RaftSnapshotTooNew',
      'agent.server.raft: failed to restore snapshot: id=2-9-1 error="Unrecognized msg type 42"',
    ],
    ['GossipKeyMismatch', WRONG_KEY],
    ['GossipKeyMismatch', WRONG_KEY.toLowerCase()],
    ...[
      'encrypt has invalid key: illegal base64 data at input byte 0',
      'error parsing flags: flag provided but not defined: -nope',
      'config: Open failed on /a.hcl. open /a.hcl: no such file or directory',
      'Error loading from /ca: open /ca: no such file or directory',
      "'bootstrap_expect > 0' and 'bootstrap = true' are mutually exclusive",
    ].map(text => ['ConfigurationInvalid', `==> ${text}`]),
    [
      'DiskFull',
      'agent.server.raft: failed to commit logs: error="write /consul/data/raft/raft.db: no space left on device"',
    ],
    [
      'CertificateExpired',
      'agent.server.raft: failed to heartbeat to: peer=10.0.0.2:8300 error="x509: certificate has expired or is not yet valid"',
    ],
    [
      'CertificateUntrusted',
      'agent.server.raft: failed to make requestVote RPC: error="x509: certificate signed by unknown authority"',
    ],
    [
      'DataDirectoryDenied',
      'failed to setup node ID: open /consul/data/node-id: permission denied',
    ],
    ['ConfigurationInvalid', '\t* invalid config key boostrap'],
    ['AddressNotFound', '==> No private IPv4 address found'],
    [
      'AddressNotFound',
      "==> Multiple private IPv4 addresses found. Please configure one with 'bind' and/or 'advertise'.",
    ],
    ['ReadOnlyFileSystem', 'mkdir /consul/data/serf: read-only file system'],
    ['TooManyOpenFiles', 'accept tcp [::]:8500: accept4: too many open files'],
    [undefined, 'info: can not modify default.conf (read-only file system?)'],
    [
      undefined,
      'agent: Failed to check for updates: x509: certificate signed by unknown authority',
    ],
  ])('finds %s in: %s', (code, line) => {
    expect(matchCause(line, 'consul')).toBe(code);
  });

  it('knows an etcd member that has lost its data', () => {
    const line =
      '{"level":"fatal","msg":"discovery failed","error":"member 8e9e05c52164694d has already been bootstrapped"}';
    expect(matchCause(line, 'other')).toBe('EtcdMemberEmptied');
  });

  it.each([
    [['==> data_dir cannot be empty'], 1, ['StartupRefused']],
    [
      [
        '==> 1 error occurred:',
        '\t* advertise_addr: invalid ip address: $(POD_IP)',
        '',
      ],
      1,
      ['StartupRefused'],
    ],
    [['==> No private IPv4 address found'], 1, ['AddressNotFound']],
    [['==> Starting Consul agent...', '    Version: 1.14.11'], 1, []],
    [['==> Waiting for DNS'], 137, []],
    [['==> Waiting for DNS', 'nslookup failed'], 1, []],
  ])(
    'takes a log that ends with %j and code %i for %j',
    (texts, exitCode, codes) => {
      const { pods, now } = readRecording('corrupt-raft-db');
      const [pod] = pods;
      const container = { ...pod.containers[0], exitCode };
      const found = causesInLog(
        { pod, container, hasExited: true },
        texts.map(text => `${now} ${text}`),
        { pods, kind: 'consul' },
      );
      expect(found.map(({ code }) => code)).toEqual(codes);
    },
  );

  it("ignores a failed connection from another app's pod", () => {
    const inputs = readRecording('wrong-gossip-key');
    const [log] = suspectLogs(inputs, assessApp(inputs, 1));
    const { uid, podIP } = inputs.pods.find(pod => pod !== log.pod)!;
    const lines = [podIP, '192.0.2.7'].map(
      host => `${inputs.now} ${WRONG_KEY} from=${host}:47976`,
    );
    expect(
      causesInLog(log, lines, { pods: inputs.pods, kind: 'consul' }),
    ).toMatchObject([{ code: 'GossipKeyMismatch', peerUid: uid }]);
  });
});

describe('a known cause', () => {
  it('explains a crash loop', () => {
    expect(
      assessApp(readRecording('corrupt-raft-db'), 1).verdict,
    ).toMatchObject({
      reason: 'CrashLoopBackOff',
      sentence: expect.stringMatching(/^consul-0: .*raft\.db .* is corrupt/),
      next: { sentence: expect.stringMatching(/resync this server.*a backup/) },
    });
  });

  it('ends the wait for a new cluster, and blames only the odd server', () => {
    const inputs = readRecording('wrong-gossip-key');
    const { verdict, identities } = assessApp(inputs, 1);
    expect(verdict.sentence).toMatch(/^consul-2: Its gossip encryption key/);
    expect(identities.map(({ state }) => state)).toEqual([
      'healing',
      'healing',
      'needs-person',
    ]);
    delete inputs.causes;
    expect(assessApp(inputs, 1).verdict.reason).toBe('Forming');
  });

  it('keeps one status for the connection limit, also between rejections', () => {
    const inputs = readRecording('connection-limit');
    const { verdict } = assessApp(inputs, 1);
    expect(verdict.sentence).toContain('limits.http_max_conns_per_client');
    for (const probe of inputs.probes.values()) probe.errors = [];
    expect(assessApp(inputs, 1).verdict).toMatchObject({
      state: 'unknown',
      reason: 'AccessPrevented',
      sentence: verdict.sentence,
    });
  });

  it.each([
    [1, false],
    [5, true],
  ])(
    'of one server that rejected probes for %i s is the connection limit: %s',
    (seconds, isLimit) => {
      const inputs = readRecording('connection-limit');
      for (const probe of inputs.probes.values()) probe.errors = [];
      const [first] = inputs.causes;
      const since = new Date(Date.parse(first.at) - seconds * 1000);
      inputs.causes = [{ ...first, since: since.toISOString() }];
      const { reason } = assessApp(inputs, 1).verdict;
      expect(reason === 'AccessPrevented').toBe(isLimit);
    },
  );

  it.each([
    [10, true],
    [600, false],
  ])('in an event from %i s ago is named: %s', (seconds, isNamed) => {
    const inputs = loadFixture('not-ready-for-long');
    const at = new Date(Date.parse(inputs.now) - seconds * 1000).toISOString();
    const [{ uid, name }] = inputs.pods;
    inputs.events.push({
      ...{ uid: 'event', name: 'event', resourceVersion: '1', count: 1 },
      involved: { kind: 'Pod', name, uid },
      type: 'Warning',
      reason: 'Unhealthy',
      message: 'Readiness probe failed: open s3cret: too many open files',
      lastTimestamp: at,
    });
    const text = JSON.stringify(assessApp(inputs, 1).verdict);
    expect(text.includes('limit of open files')).toBe(isNamed);
    expect(text).not.toContain('s3cret');
  });
});
