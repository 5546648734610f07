import { NOT_PRUNED } from '../../common';
import { AppObjects } from '../../recommendations/__testUtils__/AppObjects';
import { advise } from '../../recommendations/advise';
import { findSource, markedSource } from './findSource';

const ARGO = { manager: 'argocd-controller', operation: 'Update' };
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
    remedy: expect.stringContaining(`this app: \`argocd app get ${name}\``),
    commands: [expect.stringContaining(`argocd app set ${name} --sync-policy`)],
  });
});

it.each([
  [{}, undefined],
  [{ 'argocd.argoproj.io/sync-wave': '1' }, INFERRED],
  [{ 'argocd.argoproj.io/sync-options': 'Replace=true' }, INFERRED],
])('takes its own protection for no source, but %j', (more, source) => {
  const annotations = { ...NOT_PRUNED, ...more };
  const { statefulSet } = appWith({ labels, annotations });
  expect(findSource(statefulSet)?.source).toEqual(source);
});
