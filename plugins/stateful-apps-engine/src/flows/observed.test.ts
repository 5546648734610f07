import { FixtureName, loadFixture } from '../__fixtures__';
import {
  AppInputs,
  ConsulProbe,
  detectApp,
  ProbeErrorKind,
  projectMounts,
  projectObject,
  resolveNodeAffinity,
  sentView,
  summarizeApp,
  WebProbe,
  wholeView,
} from '../common';
import { discardDataCommand } from '../operations/facts/commands';
import { gatherRepairFacts } from '../operations/facts/gatherRepairFacts';
import { planRepair } from '../operations/plan/planRepair';
import { canFormAgainGuard } from '../operations/planners/quorum/guards/canFormAgain';
import { advise } from '../recommendations/advise';
import { replacePods } from '../status/__testUtils__/replacePods';
import { assessApp } from '../status/assessApp';
import { completedSet } from '../status/createContext';
import { nextHistory } from '../status/history/history';

// Constructed cases: each is a recording with another template or other answers.

const SERVER = { image: 'hashicorp/consul', args: ['agent', '-server'] };
const CUSTOM = { image: 'example/store', ports: [{ containerPort: 8300 }] };

function running(name: FixtureName, fields: object, annotations?: object) {
  const inputs = loadFixture(name);
  const { statefulSet, pods } = inputs;
  const container = { name: statefulSet.app.endpoint!.container, ...fields };
  const spec = { containers: [container] };
  statefulSet.app = detectApp({ spec }, annotations);
  statefulSet.templateMounts = projectMounts(spec);
  for (const pod of pods) pod.mounts = projectMounts(spec);
  return inputs;
}

const probesOf = ({ probes }: AppInputs) =>
  [...probes.values()] as ConsulProbe[];

function unanswered(inputs: AppInputs, kind: ProbeErrorKind): AppInputs {
  const errors = [{ kind, endpoint: 'GET /v1/status/leader', message: 'No.' }];
  const probes = probesOf(inputs).map(
    ({ podUid, at }): [string, ConsulProbe] => [
      podUid,
      { kind: 'consul', podUid, at, errors },
    ],
  );
  return { ...inputs, probes: new Map(probes) };
}

describe('a container that only looks like Consul', () => {
  it('is not healthy before it has been queried', () => {
    const inputs = { ...running('consul-healthy', CUSTOM), probes: new Map() };
    expect(assessApp(inputs, 1).verdict.reason).toBe('StillLoading');
  });

  it('says what was checked if it does not answer', () => {
    const inputs = unanswered(running('consul-healthy', CUSTOM), 'refused');
    expect(assessApp(inputs, 1).verdict.sentence).toMatch(
      /Only pods and volumes were checked\. Container consul looks like Consul/,
    );
  });

  it('is Consul once it answers as a server', () => {
    const view = assessApp(running('consul-quorum-lost', CUSTOM), 1);
    expect([view.kind, view.verdict.reason]).toEqual(['consul', 'QuorumLost']);
  });

  it('is Consul if ACLs hide all but the Raft peers', () => {
    expect(assessApp(running('consul-acl', CUSTOM), 1).kind).toBe('consul');
  });

  it('is remembered while its pods are replaced and do not answer', () => {
    const inputs = running('consul-healthy', CUSTOM);
    for (const probe of probesOf(inputs)) {
      probe.config = { dataDir: '/srv/raft', acl: true };
    }
    const pods = inputs.pods.map(pod => ({ ...pod, uid: `new-${pod.uid}` }));
    const down = { ...inputs, pods, probes: new Map() };
    const seen = nextHistory({}, inputs).incarnations;
    const stored = JSON.stringify(nextHistory(seen, down).incarnations);
    const { app } = completedSet({ ...down, incarnations: JSON.parse(stored) });
    expect(app).toMatchObject({
      kind: 'consul',
      data: { path: '/srv/raft' },
      consul: { acl: true },
    });
  });
});

describe('ACLs that the template does not show', () => {
  it('are enabled if a server enforces them, whatever it reported before', () => {
    const inputs = running('consul-acl', SERVER);
    const { uid: podUid } = inputs.pods[0];
    const agent = { podUid, role: 'server', config: { acl: false } } as const;
    inputs.incarnations = { 0: { podUid, claimUids: {}, agent } };
    expect(completedSet(inputs).app.consul?.acl).toBe(true);
  });
});

describe('the survival of data', () => {
  const mounted = (fields: object, mount: object) =>
    running('single', {
      ...fields,
      volumeMounts: [{ name: 'data', ...mount }],
    });
  const perPod = (fieldPath: string) => ({
    ...SERVER,
    env: [{ name: 'ID', valueFrom: { fieldRef: { fieldPath } } }],
  });
  const DATA = { mountPath: '/consul/data' };
  const PARENT = { mountPath: '/consul' };
  const EXPRESSION = { ...DATA, subPathExpr: '$(ID)' };
  const BESIDE = { ...SERVER, args: [...SERVER.args, '-data-dir=/consul/x'] };
  const SCRIPT = { ...SERVER, args: ['/start.sh'] };

  it.each<[string, object, object, string, boolean]>([
    ['a subPath', SERVER, { ...DATA, subPath: 'a' }, 'dies-with-node', false],
    [
      'the pod name',
      perPod('metadata.name'),
      EXPRESSION,
      'dies-with-node',
      false,
    ],
    ['the pod UID', perPod('metadata.uid'), EXPRESSION, 'dies-with-pod', true],
    ['an image volume', SERVER, PARENT, 'dies-with-container', true],
    ['a directory beside it', BESIDE, PARENT, 'dies-with-node', false],
    [
      'a custom image',
      { ...SERVER, image: 'example/consul' },
      PARENT,
      'unknown',
      false,
    ],
    ['dev mode', { image: SERVER.image }, DATA, 'dies-with-container', true],
    ['an unreported directory', SCRIPT, DATA, 'unknown', false],
  ])('with %s', (_, fields, mount, survival, isAdvised) => {
    const inputs = mounted(fields, mount);
    const view = assessApp(inputs, 1);
    expect(summarizeApp(view).storage).toBe(survival);
    expect(wholeView(sentView(view))).toEqual(view);
    const reasons = advise(inputs).items.map(({ reason }) => reason);
    expect(reasons.includes('NoPersistence')).toBe(isAdvised);
  });

  it('is unknown under an image volume on CRI-O, and no repair relies on it', () => {
    const inputs = mounted(SERVER, PARENT);
    inputs.pods[0].containers[0].containerId = 'cri-o://1';
    expect(summarizeApp(assessApp(inputs, 1)).storage).toBe('unknown');
    const facts = gatherRepairFacts(inputs)!;
    expect(facts.survivors[0].keepsData).toBe(false);
    expect(canFormAgainGuard.check(facts)).toMatchObject({
      outcome: 'unknown',
      sentence: expect.stringContaining('neither a restart nor a rebuild'),
    });
  });

  it('prints no command to delete a PVC that is only a guess', () => {
    const { context } = gatherRepairFacts(mounted(SCRIPT, DATA))!;
    expect(discardDataCommand(context, context.slots)).toBeUndefined();
  });

  it("follows the server's own directory, in repairs too", () => {
    const inputs = mounted(SERVER, DATA);
    probesOf(inputs)[0].config = { dataDir: '/srv/raft' };
    expect(summarizeApp(assessApp(inputs, 1)).storage).toBe(
      'dies-with-container',
    );
    expect(gatherRepairFacts(inputs)!.survivors[0]).toMatchObject({
      keepsData: false,
      pin: { dataPath: '/srv/raft' },
    });
  });

  const term = (key: string, value: string, by = 'matchExpressions') => ({
    [by]: [{ key, operator: 'In', values: [value] }],
  });

  it.each<[object, RegExp]>([
    [term('example.com/disk', 'b'), /unknown whether it survives the node/],
    [term('example.com/node', 'uuid-1'), /lost with n1\.$/],
    [term('metadata.name', 'n2', 'matchFields'), /lost with n2\.$/],
    [term('example.com/rack', 'r'), /and the node\.$/],
    [
      term('example.com/disk', 'c'),
      /unknown whether it survives the node: its node affinity .example.com\/disk/,
    ],
    [term('topology.kubernetes.io/region', 'north'), /and the node\.$/],
  ])('with the node affinity %j', (selector, sentence) => {
    const inputs = loadFixture('single');
    const nodes = ['a', 'b'].map((disk, index) => {
      const name = `n${index + 1}`;
      const labels = {
        'example.com/disk': disk,
        'example.com/node': `uuid-${index + 1}`,
        'example.com/rack': 'r',
      };
      return projectObject('nodes', { metadata: { name, uid: name, labels } })!;
    });
    const volume = projectObject('persistentvolumes', {
      metadata: { name: inputs.persistentVolumes[0].name, uid: 'volume' },
      spec: {
        csi: {},
        nodeAffinity: { required: { nodeSelectorTerms: [selector] } },
      },
    })!;
    inputs.persistentVolumes = [resolveNodeAffinity(volume, nodes)];
    const [data] = assessApp(inputs, 1).identities[0].volumes;
    expect(data.sentence).toMatch(sentence);
  });
});

describe('a leader that outlasts the loss of its voters', () => {
  it('is not said to refuse writes, and is not rebuilt', () => {
    const inputs = replacePods([1, 2], 120);
    for (const probe of probesOf(inputs)) {
      for (const member of probe.members!) {
        if (member.nodeId !== probe.nodeId) member.status = 'failed';
      }
    }
    const { quorum, verdict } = assessApp(inputs, 1);
    expect(quorum?.sentence).toMatch(/is the leader, so writes succeed/);
    expect(quorum?.canLose).toBeUndefined();
    expect(verdict.state).not.toBe('healthy');
    expect(verdict.sentence).not.toMatch(/Writes are failing/);
    expect(planRepair(inputs, { repair: 'quorum' }).steps).toEqual([]);
  });
});

describe('a voter that is missing from the member list', () => {
  function withoutThird(change: (probe: ConsulProbe, nodeId: string) => void) {
    const inputs = loadFixture('consul-healthy');
    const { uid } = inputs.pods.pop()!;
    const { nodeId = '' } = inputs.probes.get(uid) as ConsulProbe;
    inputs.statefulSet.replicas = 2;
    delete inputs.incarnations;
    for (const probe of probesOf(inputs)) change(probe, nodeId);
    const { guards } = planRepair(inputs, { repair: 'remove-peer', nodeId });
    return guards.find(({ guard }) => guard === 'GoneForGood')?.outcome;
  }

  it('may be alive if ACLs filter the list', () => {
    const outcome = withoutThird((probe, nodeId) => {
      probe.members = probe.members!.filter(it => it.nodeId !== nodeId);
    });
    expect(outcome).toBe('unknown');
  });

  it('is gone if Consul has no name for it either', () => {
    const outcome = withoutThird((probe, nodeId) => {
      probe.members = probe.members!.filter(it => it.nodeId !== nodeId);
      probe.raftServers!.find(it => it.nodeId === nodeId)!.node = '(unknown)';
    });
    expect(outcome).toBe('pass');
  });

  it('may be alive if ACLs also deny the Raft configuration', () => {
    const outcome = withoutThird((probe, nodeId) => {
      probe.members = probe.members!.filter(it => it.nodeId !== nodeId);
      probe.raftServers!.find(it => it.nodeId === nodeId)!.node = '(unknown)';
      probe.config = { acl: true };
      const endpoint = 'GET /v1/operator/raft/configuration';
      probe.errors.push({ kind: 'acl', endpoint, message: 'Denied.' });
    });
    expect(outcome).toBe('unknown');
  });

  it('is not excluded from a repair while there is no list', () => {
    const inputs = loadFixture('consul-quorum-lost');
    for (const probe of probesOf(inputs)) {
      delete probe.members;
      const endpoint = 'GET /v1/agent/members';
      probe.errors.push({ kind: 'too-large', endpoint, message: 'Too large.' });
    }
    const { lost } = gatherRepairFacts(inputs)!;
    expect(lost.map(({ fence }) => fence.state)).toEqual([
      'waiting',
      'waiting',
    ]);
  });
});

describe('a server that cannot be reached', () => {
  it.each<[ProbeErrorKind, string[], RegExp]>([
    ['refused', [], /listens on 127\.0\.0\.1 only.*-client=0\.0\.0\.0/],
    [
      'refused',
      ['-client=0.0.0.0'],
      /Nothing listens on port 8500.*\.io\/port/,
    ],
    ['malformed', [], /Port 8500 of .* is not Consul's HTTP API/],
    ['timeout', [], /firewall, a NetworkPolicy/],
  ])('has its cause named: %s with %j', (kind, flags, cause) => {
    const server = { ...SERVER, args: [...SERVER.args, ...flags] };
    const inputs = unanswered(running('consul-all-hang', server), kind);
    const { verdict } = assessApp(inputs, 1);
    expect(verdict.state).toBe('unknown');
    expect(verdict.next?.sentence).toMatch(cause);
  });
});

describe('a web server that answers 404', () => {
  const PROXY = {
    image: 'nginx',
    volumeMounts: [{ name: 'conf', mountPath: '/etc/nginx/conf.d' }],
  };
  function assess(path?: string) {
    const annotations = path ? { 'stateful-apps.io/web-path': path } : {};
    const inputs = running('web-missing-index', PROXY, annotations);
    for (const probe of inputs.probes.values())
      (probe as WebProbe).status = 404;
    return { ...assessApp(inputs, 1).verdict, advice: advise(inputs).items };
  }

  it('is healthy if it need not have pages', () => {
    const { reason, advice } = assess();
    expect(reason).toBe('Healthy');
    expect(advice.map(item => item.reason)).not.toContain('NoIndexPage');
  });

  it('fails if the annotation names the path', () => {
    expect(assess('/ok')).toMatchObject({
      reason: 'PageFails',
      sentence: expect.stringContaining('GET /ok returns status 404'),
    });
  });

  it('names an invalid annotation in its status', () => {
    expect(assess('ok').sentence).toContain('web-path="ok" is not applied');
  });
});
