import { loadFixture } from '../__fixtures__';
import {
  annotated,
  chartApp,
  LABELS,
  refusalOf,
} from '../__testUtils__/chartApp';
import { forecast } from '../forecast/forecast';
import { whyNotReplacePods } from '../operations/judge/vetAdvice';
import { planRepair } from '../operations/plan/planRepair';
import { advise } from '../recommendations/advise';

const HOST = 'kubernetes.io/hostname';
const RESTART_POD = { repair: 'restart-pod', ordinal: 0 };
const APART = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: HOST, labelSelector: { matchLabels: LABELS } },
      ],
    },
  },
};
const drain = (inputs, node) => forecast(inputs, { type: 'drain-node', node });
const risksIn = inputs => planRepair(inputs, RESTART_POD).risks ?? [];
const noPersistence = inputs =>
  advise(inputs).items.find(it => it.reason === 'NoPersistence');
const withoutFreeNode = inputs => ({
  ...inputs,
  nodes: inputs.nodes.filter(node =>
    inputs.pods.some(it => it.nodeName === node.name),
  ),
});

describe('a drained pod whose successor stays Pending', () => {
  it.each([
    [
      'data-lost',
      { claims: {}, emptyDirs: { data: '/data' } },
      'The data that db-0',
    ],
    ['reduced', {}, 'The PVCs are kept.'],
  ])('is %s with %j', (outcome, volumes, text) => {
    const inputs = chartApp({ replicas: 3, pod: APART, ...volumes });
    const answer = drain(withoutFreeNode(inputs), 'node-0');
    expect(answer.outcome).toBe(outcome);
    expect(answer.sentence).toContain('db-0 stays down');
    expect(answer.sentence).toContain(text);
  });

  it.each([
    ['consul-quorum-lost', ['data-lost', 'quorum-lost', 'quorum-lost']],
    ['consul-no-volume', ['reduced', 'reduced', 'reduced']],
  ])('loses the data of %s only with the last copy', (name, outcomes) => {
    const inputs = withoutFreeNode(loadFixture(name));
    inputs.statefulSet.separation = chartApp({
      pod: APART,
    }).statefulSet.separation;
    expect(
      inputs.pods.map(it => drain(inputs, it.nodeName).outcome).sort(),
    ).toEqual(outcomes);
  });
});

describe('data on a hostPath', () => {
  const onHostPath = ({ pod = {}, ...rest } = {}) =>
    chartApp({
      claims: {},
      emptyDirs: { data: '/data' },
      pod: { volumes: [{ name: 'data', hostPath: { path: '/db' } }], ...pod },
      ...rest,
    });
  const behindClaim = chartApp();
  Object.assign(behindClaim.persistentVolumes[0], {
    source: 'hostPath',
    pinnedToNodes: undefined,
  });

  it.each([
    ['in the pod', onHostPath()],
    ['behind a PVC', behindClaim],
  ])('may be left behind: %s', (_, inputs) => {
    const warning = 'db-0 (on node-0) is on a hostPath';
    expect(risksIn(inputs)).toMatchObject([
      { code: 'HostPathDataLeft', isRequired: true },
    ]);
    expect(noPersistence(inputs).remedy).toContain('PVC');
    expect(whyNotReplacePods(inputs, false)).toContain(warning);
    expect(forecast(inputs, { type: 'roll-out' }).sentence).toContain(warning);
  });

  it.each([
    [
      'a node selector',
      onHostPath({ pod: { nodeSelector: { [HOST]: 'node-0' } } }),
    ],
    ['a local PVC', onHostPath({ claims: { wal: '/wal' } })],
    ['a single node', withoutFreeNode(onHostPath())],
    [
      'scratch space',
      onHostPath({ metadata: annotated('data-volumes', 'none') }),
    ],
  ])('raises no alarm with %s', (_, inputs) => {
    expect(risksIn(inputs)).toEqual([]);
    expect(noPersistence(inputs)).toBeUndefined();
  });

  it('is no risk while the other replicas occupy all other nodes', () => {
    const inputs = onHostPath({ replicas: 3, pod: APART });
    expect(risksIn(inputs)).toHaveLength(1);
    expect(risksIn(withoutFreeNode(inputs))).toEqual([]);
  });
});

describe('two emptyDirs', () => {
  const inputs = chartApp({
    replicas: 2,
    claims: {},
    emptyDirs: { data: '/data', config: '/etc/db' },
  });

  it('names the certain loss before the possible one', () => {
    expect(whyNotReplacePods(inputs, false)).toMatch(
      /^Replacing db-0 would destroy the only copy/,
    );
  });

  it('keeps the volume that a hint does not name', () => {
    // The risk names both volumes, so its hint may declare both.
    expect(planRepair(inputs, RESTART_POD).risks[0].sentence).toMatch(
      /in emptyDirs data and config are deleted.*data-volumes=none/,
    );
    expect(noPersistence(inputs).remedy).toContain('data-volumes=config.');
  });
});
