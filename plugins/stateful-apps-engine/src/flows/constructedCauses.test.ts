import { FixtureName, loadFixture } from '../__fixtures__';
import { underSource } from '../__testUtils__/underSource';
import { AppInputs, ConsulProbe, EventFacts } from '../common';
import { forecast } from '../forecast/forecast';
import { quorumLostInputs } from '../operations/__testUtils__/quorumLostInputs';
import { runOf } from '../operations/__testUtils__/runOf';
import { planRepair } from '../operations/plan/planRepair';
import { votersCondition } from '../operations/run/conditions';
import { advise } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';

// Every input here is constructed: a recording, changed to show what was not recorded.

const DAY = 86_400;

const ago = ({ now }: AppInputs, seconds: number) =>
  new Date(Date.parse(now) - seconds * 1000).toISOString();
const podOf = ({ pods }: AppInputs, ordinal: number) =>
  pods.find(pod => pod.ordinal === ordinal)!;
const probeOf = (inputs: AppInputs, ordinal: number) =>
  inputs.probes.get(podOf(inputs, ordinal).uid) as ConsulProbe;
const verdictOf = (inputs: AppInputs) => assessApp(inputs, 1).verdict;

/** Three empty servers that have each met no other. */
function apart(
  change: (probe: ConsulProbe, ordinal: number, inputs: AppInputs) => void,
  seconds = 50,
) {
  const inputs = loadFixture('consul-healthy');
  delete inputs.raft;
  for (const { ordinal = 0, containers } of inputs.pods) {
    const probe = probeOf(inputs, ordinal);
    containers[0].startedAt = ago(inputs, seconds);
    Object.assign(probe, {
      at: inputs.now,
      leader: '',
      peers: [],
      raftServers: undefined,
      autopilot: undefined,
      raft: { state: 'Follower', lastLogIndex: 0 },
      members: probe.members!.filter(it => it.nodeId === probe.nodeId),
      config: {
        bootstrapExpect: 3,
        retryJoinAddresses: [inputs.statefulSet.serviceName],
      },
    });
    change(probe, ordinal, inputs);
  }
  return inputs;
}

const joins =
  (...addresses: string[]) =>
  (probe: ConsulProbe) => {
    probe.config!.retryJoinAddresses = addresses;
  };

describe('servers that form no cluster', () => {
  it.each<[string, Parameters<typeof apart>[0]]>([
    [
      'disagree on bootstrap-expect (3, 2)',
      (probe, i) =>
        Object.assign(probe.config!, { bootstrapExpect: i ? 2 : 3 }),
    ],
    [
      'datacenter is dc0 on consul-headless-0 and dc1',
      (probe, i) => Object.assign(probe, { datacenter: `dc${i}` }),
    ],
    [
      'encryption is disabled on consul-headless-0 and enabled',
      (probe, i) => Object.assign(probe.config!, { encrypt: i > 0 }),
    ],
    ['same node name, one', probe => Object.assign(probe, { nodeName: 'one' })],
    [
      'advertises 127.0.0.1',
      probe => Object.assign(probe, { address: '127.0.0.1' }),
    ],
    ['has no retry-join', joins()],
    ['the gossip port is 8301', joins('consul-headless:8500')],
    [
      'DNS name of that pod is consul-headless-0.consul',
      joins('consul-headless-0', 'consul-headless-1.other'),
    ],
    ['There is no Service consul', (_, __, inputs) => delete inputs.service],
  ])('are explained after 45 s: %s', (words, change) => {
    expect(verdictOf(apart(change))).toMatchObject({
      reason: 'NoLeader',
      sentence: expect.stringContaining(words),
    });
    expect(verdictOf(apart(change, 20)).state).toBe('healing');
  });

  it('get more time if no cause is visible', () => {
    expect(verdictOf(apart(() => {})).reason).toBe('Forming');
  });

  it('are explained after three attempts at a host that is not theirs', () => {
    expect(verdictOf(apart(joins('typo'))).reason).toBe('Forming');
    expect(verdictOf(apart(joins('typo'), 70)).sentence).toContain(
      'retry-join names typo, which is neither',
    );
  });

  it('are explained if each has formed its own', () => {
    const inputs = loadFixture('consul-two-leaders');
    for (const probe of inputs.probes.values())
      Object.assign(probe, { config: { bootstrapExpect: 1 } });
    expect(verdictOf(inputs).sentence).toContain('Each has bootstrap-expect 1');
  });

  it('are not told to bootstrap if they join servers elsewhere', () => {
    const inputs = apart(probe => {
      probe.config = { retryJoinAddresses: ['consul.example.com'] };
    });
    expect(verdictOf(inputs).reason).toBe('Forming');
  });

  it('are explained if OrderedReady waits for a leader', () => {
    const inputs = apart(() => {});
    inputs.pods = [podOf(inputs, 0)];
    inputs.pods[0].conditions = [{ type: 'Ready', status: 'False' }];
    inputs.statefulSet.podManagementPolicy = 'OrderedReady';
    inputs.statefulSet.app.consul = {
      ...loadFixture('consul-leader-probe').statefulSet.app.consul!,
      readyBy: 'consul operator raft list-peers',
    };
    expect(verdictOf(inputs).sentence).toContain(
      'consul-headless-1 is not created until consul-headless-0 is ready',
    );
    expect(verdictOf(underSource('operator', inputs)).next.sentence).toMatch(
      /own procedure\.$/,
    );
  });
});

describe('a probe that kills a container', () => {
  function killed(count: number, runsFor: number, output = 'secret') {
    const inputs = loadFixture('web-two-identities');
    const { uid, name, containers } = podOf(inputs, 0);
    const container = containers.find(({ init }) => !init)!;
    container.restartCount = count;
    container.startedAt = ago(inputs, runsFor);
    container.lastTermination = { finishedAt: ago(inputs, runsFor + 1) };
    const event = (reason: string, message: string): EventFacts => ({
      ...{ uid: reason, name: reason, resourceVersion: '1', type: 'Warning' },
      ...{ involved: { kind: 'Pod', name, uid }, reason, message, count },
      firstTimestamp: ago(inputs, runsFor + 2 + 30 * (count - 1)),
      lastTimestamp: ago(inputs, runsFor + 2),
    });
    inputs.events = [
      event('Unhealthy', `Liveness probe failed: ${output}`),
      event(
        'Killing',
        `Container ${container.name} failed liveness probe, will be restarted`,
      ),
    ];
    return verdictOf(inputs);
  }

  it('is named between two kills, without its output', () => {
    const verdict = killed(2, 20, 'secret, statuscode: 500');
    expect(verdict.sentence).toContain(
      'liveness probe fails. The probe gets HTTP status 500',
    );
    expect(JSON.stringify(verdict)).not.toContain('secret');
  });

  it('is not reported after a single kill, or once the container stays up', () => {
    expect(killed(1, 20).state).toBe('healthy');
    expect(killed(4, 90).state).toBe('healthy');
  });
});

describe('a server that was offline for long (Consul 1.15 or later)', () => {
  function offline(days: number, leftOut: string[] = [], container = {}) {
    const inputs = loadFixture('single');
    Object.assign(inputs.pods[0].containers[0], {
      state: 'waiting',
      reason: 'CrashLoopBackOff',
      restartCount: 3,
      ...container,
    });
    inputs.claims[0].creationTimestamp = ago(inputs, 30 * DAY);
    const { nodeId = '', raftServers = [] } = probeOf(inputs, 0);
    const at = ago(inputs, days * DAY);
    inputs.raft = {
      highest: { lastTerm: 2, lastIndex: 9, nodeId, ordinal: 0, at },
      servers: raftServers,
    };
    return assessApp({ ...inputs, probes: new Map(), leftOut }, 1);
  }

  it('is told to keep its data and delete one file', () => {
    const { verdict } = offline(8);
    expect(verdict.sentence).toContain('server_rejoin_age_max');
    expect(verdict.next?.command).toMatch(
      /-- rm \/consul\/data\/server_metadata.json$/,
    );
  });

  it('gets only a hint if it was seen recently', () => {
    const [identity] = offline(1).identities;
    expect(identity.reason).toBe('CrashLoopBackOff');
    expect(identity.next?.sentence).toContain('do not wipe the data directory');
  });

  it.each([
    { state: 'running', reason: undefined, startedAt: '2020-01-01T00:00:00Z' },
    { lastTermination: { reason: 'OOMKilled' } },
  ])('is not suspected if its container is %j', container => {
    const view = offline(8, [], container);
    expect(JSON.stringify(view)).not.toContain('server_metadata');
  });

  it('is not brought back after a repair has excluded servers', () => {
    expect(JSON.stringify(offline(8, ['id']))).not.toContain('server_metadata');
  });
});

describe('a follower', () => {
  function changed(fixture: FixtureName) {
    const inputs = loadFixture(fixture);
    const probes = inputs.pods.map(({ ordinal }) => probeOf(inputs, ordinal!));
    const follower = probes.find(it => it.raft?.state === 'Follower')!;
    const entries = probes.flatMap(it => it.raftServers!);
    return { inputs, probes, follower, entries };
  }

  it('that is a read replica (Enterprise) is not expected to vote', () => {
    const { inputs, follower, entries } = changed('consul-healthy');
    for (const entry of entries) entry.voter = entry.nodeId !== follower.nodeId;
    const run = runOf(quorumLostInputs());
    expect(verdictOf(inputs).state).toBe('healing');
    expect(votersCondition.check(inputs, run).isMet).toBe(false);

    for (const probe of inputs.probes.values()) {
      Object.assign(probe, { config: { isReadReplica: probe === follower } });
    }
    expect(verdictOf(inputs).state).toBe('healthy');
    expect(votersCondition.check(inputs, run).isMet).toBe(true);
  });

  it('may trail by as many entries as max_trailing_logs allows', () => {
    const { inputs, probes, follower, entries } = changed('consul-healthy');
    for (const entry of entries)
      entry.lastIndex = entry.nodeId === follower.nodeId ? 100 : 1000;
    expect(verdictOf(inputs).sentence).toContain('900 entries behind');
    for (const probe of probes) probe.config = { maxTrailingLogs: 5000 };
    expect(verdictOf(inputs).sentence).toBe(
      'Healthy. Can tolerate 1 more server failure.',
    );
  });
});

describe('maxUnavailable', () => {
  it.each([
    ['2', 2],
    ['67%', 2],
    ['50%', 1],
  ])('of %s replaces %d of three servers at a time', (limit, pods) => {
    const inputs = loadFixture('consul-persistent-healthy');
    inputs.statefulSet.maxUnavailable = limit;
    const [first] = forecast(inputs, { type: 'roll-out' }).steps;
    expect(first.identities).toHaveLength(pods);
  });
});

describe('the label app.kubernetes.io/instance', () => {
  const KEY = 'app.kubernetes.io/instance';
  const HELM = { 'app.kubernetes.io/managed-by': 'Helm' };
  const RELEASE = { 'meta.helm.sh/release-name': 'shop' };

  it.each([
    ['unknown', 'suggests that Argo CD’s Application shop', {}, 'other', {}],
    ['unknown', 'suggests that Argo CD’s Application shop', HELM, 'shop', {}],
    ['pass', 'Helm’s release shop changes', HELM, 'shop', RELEASE],
    ['pass', 'Argo CD may track', {}, 'shop', {}],
  ])(
    'gives the precheck %s: %s',
    (outcome, words, labels, inTemplate, annotations) => {
      const inputs = loadFixture('web-two-identities');
      const set = inputs.statefulSet;
      set.labels = { [KEY]: 'shop', ...labels };
      set.templateLabels = { ...set.templateLabels, [KEY]: inTemplate };
      set.annotations = annotations;
      expect(
        planRepair(inputs, { repair: 'scale', replicas: 3 })?.guards[0],
      ).toMatchObject({
        outcome,
        sentence: expect.stringContaining(words),
      });
      expect(advise(inputs).source?.tool).not.toBe('Argo CD');
    },
  );
});
