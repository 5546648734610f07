import { advise } from '../advise/advise';
import { AppObjects } from '../advise/__testUtils__/AppObjects';
import { findSource, markedSource } from '../assess/findSource';
import { isProtected, projectArgoWrites } from './argoCd';

const at = second => `2026-11-22T10:00:0${second}Z`;
const ARGO = { manager: 'argocd-controller', operation: 'Update', time: at(1) };
const labels = { 'app.kubernetes.io/instance': 'shop' };
const INFERRED = { tool: 'Argo CD', name: 'shop', isInferred: true };

const appWith = metadata =>
  AppObjects.load('course-3')
    .with(set => {
      Object.assign(set.metadata, metadata);
      Object.assign(set.spec.template.metadata.labels, labels);
    })
    .inputs();

it.each([
  ['a client-side apply', {}, INFERRED],
  [
    'a server-side apply',
    { managedFields: [{ ...ARGO, operation: 'Apply' }] },
    INFERRED,
  ],
  [
    'another manager',
    { managedFields: [null, { manager: 'kubectl' }] },
    undefined,
  ],
  ['no label', { labels: {} }, { ...INFERRED, name: 'consul' }],
  [
    'an adopted release',
    { annotations: { 'meta.helm.sh/release-name': 'old' } },
    INFERRED,
  ],
  [
    'a tracking ID',
    { annotations: { 'argocd.argoproj.io/tracking-id': 'prod:a' } },
    { tool: 'Argo CD', name: 'prod' },
  ],
  [
    'a move to Flux',
    { labels: { 'kustomize.toolkit.fluxcd.io/name': 'apps' } },
    { tool: 'Flux', name: 'apps' },
  ],
])('detects the source from a field manager and %s', (_, more, source) => {
  const metadata = { name: 'consul', labels, managedFields: [ARGO], ...more };
  expect(findSource(appWith(metadata).statefulSet)?.source).toEqual(source);
  expect(markedSource(metadata)).toEqual(source);
});

it.each([
  [labels, 'shop'],
  [{}, "'<application>'"],
])('pauses no Application whose name is a guess: %j', (own, name) => {
  const { items } = advise(appWith({ labels: own, managedFields: [ARGO] }));
  expect(items.find(it => it.reason === 'ManagedBySource')).toMatchObject({
    sentence: expect.stringContaining('field manager'),
    remedy: expect.stringContaining('Note its sync policy'),
    commands: [`argocd app set ${name} --sync-policy none`],
  });
});

it.each([
  [at(0), 'synced-after-pause'],
  [at(1), 'synced'],
  [at(2), 'synced'],
  [undefined, 'synced'],
])('compares the last sync with a confirmation at %s', (time, expected) => {
  const fieldsV1 = {
    'f:metadata': {
      'f:annotations': { 'f:stateful-apps.io/source-paused': {} },
    },
  };
  const earlier = { ...ARGO, operation: 'Apply', time: at(0) };
  expect(
    projectArgoWrites([earlier, ARGO, { time, fieldsV1 }, { time: at(9) }]),
  ).toBe(expected);
});

it.each([
  ['Prune=false', true],
  ['Replace=true, Prune=false', true],
  ['Delete=false', false],
  ['Prune=confirm', false],
  ['NoPrune=false', false],
  [undefined, false],
])('reads the sync options %s', (options, expected) => {
  expect(isProtected({ 'argocd.argoproj.io/sync-options': options })).toBe(
    expected,
  );
});
