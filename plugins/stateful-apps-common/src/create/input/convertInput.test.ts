import { fitManifests, resolveUpdate } from '@stateful-apps/engine/create';
import { defaultsFor } from '../companyDefaults';
import { setOf } from '../manifests';
import { convertSettings } from './convertInput';
import { parseConsulInput } from './parse';

const ref = { cluster: 'one', namespace: 'course', name: 'kv' };
const create = input => parseConsulInput({ ...ref, ...input });
const update = (input, settings) =>
  resolveUpdate(
    ref,
    { set: setOf(fitManifests(create(input), undefined)) },
    settings,
  ).request.options;

it.each([
  ['labels', { a: '4712 ', b: 4711, c: '' }, { a: '4712', b: '4711', c: '' }],
  [
    'labels',
    { 'sidecar.istio.io/inject': true },
    { 'sidecar.istio.io/inject': 'true' },
  ],
  ['nodeSelector', { pool: ' a', worker: '' }, { pool: 'a', worker: '' }],
  ['podAnnotations', { a: ' b\n', c: '' }, { a: ' b\n', c: '' }],
  [
    'tolerations',
    [{ key: 'a', value: 1, effect: '', operator: null }],
    [{ key: 'a', value: '1' }],
  ],
  [
    'tolerations',
    [{ key: 'a', effect: 'NoExecute ', tolerationSeconds: '300' }],
    [{ key: 'a', effect: 'NoExecute', tolerationSeconds: 300 }],
  ],
  [
    'resources',
    { limits: { cpu: 1, memory: '1 Gi' }, requests: '' },
    { limits: { cpu: '1', memory: '1Gi' } },
  ],
  [
    'extraConfig',
    { disable_update_check: 'True', log_level: '' },
    { disable_update_check: true },
  ],
])(
  'reads %s %j alike in creation, update and defaults',
  (name, given, clean) => {
    const input = { [name]: given };
    expect(create(input).options[name]).toEqual(clean);
    expect(update({}, input)[name]).toEqual(clean);
    expect(defaultsFor(create({}).options, input)[name]).toEqual(clean);
  },
);

describe('an update', () => {
  const own = {
    backupSchedule: '6h',
    labels: { team: 'a', old: 'b' },
    tolerations: [{ key: 'a' }],
    imagePullSecrets: ['registry'],
    priorityClassName: 'high',
  };

  it.each(Object.keys(own))('resets %s only for null', name => {
    for (const blank of ['', ' ', {}])
      expect(update(own, { [name]: blank })).toMatchObject(own);
    expect(update(own, { [name]: null })[name]).toBeUndefined();
  });

  it('removes a single label', () => {
    expect(update(own, { labels: { old: null } }).labels).toEqual({
      team: 'a',
    });
  });

  it.each([
    [{ resources: { requests: { cpu: '' } }, html: { ref: ' ' } }, {}],
    [{ html: { pages: { 0: '', 1: null } } }, { html: { pages: { 1: null } } }],
    [
      { servers: '5', imagePullSecrets: 'a' },
      { servers: 5, imagePullSecrets: ['a'] },
    ],
    [
      { tolerations: [], toString: 1 },
      { tolerations: [], toString: 1 },
    ],
  ])('reads %j as %j', (given, clean) => {
    expect(convertSettings(given)).toEqual(clean);
  });
});
