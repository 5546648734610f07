import { HTML_VOLUMES, parseNginxInput } from '../../common';
import {
  existingObjects,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
import { assessPreflight } from './assessPreflight';

const VIOLATION =
  'would violate PodSecurity "restricted:latest": runAsNonRoot != true';
const ENFORCE = 'pod-security.kubernetes.io/enforce';
const WARN = 'pod-security.kubernetes.io/warn';
const OPENSHIFT = { 'openshift.io/sa.scc.uid-range': '1000680000/10000' };
const ARBITRARY = { podSecurity: 'arbitrary-uid' };

const admitted = (more = {}) => ({
  outcome: 'admitted',
  warnings: [],
  ...more,
});
const rejected = message => ({ outcome: 'rejected', message });
const unknown = { outcome: 'unknown', message: 'Permission denied.' };
const warned = admitted({ warnings: [VIOLATION] });

const requestOf = (input = {}) =>
  parseNginxInput({ cluster: 'one', namespace: 'shop', name: 'web', ...input });

function levels(admission, input = {}, facts = {}) {
  const { findings } = assessPreflight(
    preflightFacts(requestOf(input), {
      admission: {
        statefulSet: admitted(),
        pod: unknown,
        labels: {},
        annotations: {},
        ...admission,
      },
      ...facts,
    }),
  );
  return findings.filter(it => it.check === 'admission').map(it => it.level);
}

describe('without a pod dry run', () => {
  it.each([
    [
      'refuses an enforced violation',
      warned,
      { [ENFORCE]: 'restricted' },
      ['refusal'],
    ],
    [
      'warns if the level only warns',
      warned,
      { [ENFORCE]: 'baseline', [WARN]: 'restricted' },
      ['warning'],
    ],
    [
      'refuses if a lower warn level hides the violation',
      admitted(),
      { [ENFORCE]: 'restricted', [WARN]: 'baseline' },
      ['refusal'],
    ],
    [
      'trusts the API server in an exempt namespace',
      admitted(),
      { [ENFORCE]: 'restricted' },
      ['unknown'],
    ],
    [
      'uses the label if the dry run fails',
      unknown,
      { [ENFORCE]: 'restricted' },
      ['refusal'],
    ],
    ['reports a failed dry run as unknown', unknown, {}, ['unknown']],
    [
      'refuses a rejected StatefulSet',
      rejected('denied the request'),
      {},
      ['refusal'],
    ],
  ])('%s', (_, statefulSet, labels, expected) => {
    expect(levels({ statefulSet, labels })).toEqual(expected);
  });

  it('accepts a restricted app whatever the warn level is', () => {
    const labels = { [ENFORCE]: 'restricted', [WARN]: 'baseline' };
    expect(levels({ labels }, { podSecurity: 'restricted' })).toEqual([
      'unknown',
    ]);
  });

  it('warns unless arbitrary-uid and OpenShift go together', () => {
    expect(levels({ annotations: OPENSHIFT })).toEqual(['warning']);
    expect(levels({}, ARBITRARY)).toEqual(['warning']);
    expect(levels({ annotations: OPENSHIFT }, ARBITRARY)).toEqual(['unknown']);
  });
});

describe('with a pod dry run', () => {
  it('follows its result', () => {
    expect(levels({ pod: rejected('failed quota') })).toEqual(['refusal']);
    expect(levels({ statefulSet: warned, pod: admitted() })).toEqual(['pass']);
  });

  it('refuses arbitrary-uid for a root image if no UID is assigned', () => {
    const pod = admitted({ hasUid: false });
    expect(levels({ pod }, ARBITRARY)).toEqual(['refusal']);
    expect(
      levels({ pod }, { ...ARBITRARY, image: 'example.com/web:1' }),
    ).toEqual(['warning']);
    expect(levels({ pod: admitted({ hasUid: true }) }, ARBITRARY)).toEqual([
      'pass',
    ]);
  });
});

describe('with a PVC dry run', () => {
  const denied = { pod: admitted(), claim: rejected('denied request') };

  it.each([
    [admitted(), ['pass']],
    [denied.claim, ['pass', 'refusal']],
    [rejected('failed calling webhook'), ['pass', 'warning']],
    [unknown, ['pass', 'unknown']],
  ])('follows %j', (claim, expected) => {
    expect(levels({ pod: admitted(), claim })).toEqual(expected);
  });

  it('refuses only a request that creates a PVC', () => {
    const running = { objects: existingObjects(requestOf()) };
    const items = [0, 1].map(it => ({
      name: `${HTML_VOLUMES.html}-web-${it}`,
      labels: {},
      annotations: {},
    }));
    const deleted = { claims: { known: true, items } };
    for (const facts of [running, deleted]) {
      expect(levels(denied, { image: 'nginx:1' }, facts)).toEqual(['pass']);
      expect(levels(denied, { replicas: 3 }, facts)).toContain('refusal');
    }
  });
});

describe('for an existing app', () => {
  const facts = { objects: existingObjects(requestOf()) };

  it('refuses only a request that creates pods', () => {
    const pod = rejected('violates PodSecurity');
    expect(levels({ pod }, {}, facts)).toEqual(['warning']);
    expect(levels({ pod }, { image: 'nginx:1' }, facts)).toEqual(['refusal']);
  });

  it('lets a full quota block a scale-up, but not a rollout', () => {
    const pod = rejected('exceeded quota');
    expect(levels({ pod }, { image: 'nginx:1' }, facts)).toEqual(['warning']);
    expect(levels({ pod }, { replicas: 3 }, facts)).toEqual(['refusal']);
  });
});
