import {
  explainMissingApps,
  selectAppsForEntity,
} from '@stateful-apps/engine/apps';
import * as fc from 'fast-check';
import { parseConsulInput } from '../create/input/parse';
import { pointsBackAt } from '../entities/entityLink';
import { findAnnotationErrors } from '../entities/readAnnotations';
import { matchesNamespace, parseNamespaceList } from './namespaces';
import { didYouMean, normalizeQuantity } from './text';

describe('didYouMean', () => {
  it.each([
    ['Prod', ' Did you mean "prod"?'],
    ['pord', ' Did you mean "prod"?'],
    ['stagin', ' Did you mean "staging"?'],
    ['dev', ''],
  ])('answers %j with %j', (text, hint) => {
    expect(didYouMean(text, ['staging', 'prod', 'eu'])).toBe(hint);
  });
});

describe('namespace lists', () => {
  it('ignores case, spaces, separators and duplicates', () => {
    for (const value of ['Shop, team-*,', [' shop ', 'team-*\n', '', 'shop']]) {
      expect(parseNamespaceList(value)).toEqual(['shop', 'team-*']);
    }
  });

  it.each([
    ['team-*', 'team-a', true],
    ['team-*', 'my-team-a', false],
    ['*-dev', 'shop-dev', true],
    ['*-dev', 'shop-dev-2', false],
    ['a*b*b', 'ab', false],
    ['a*b*b', 'abb', true],
    ['team-*', 'team-*', false],
    ['*', 'a/b', false],
    ['kube-*', 'kube-system', false],
    ['kube-system', 'kube-system', true],
  ])('%j matches %j: %j', (entry, namespace, expected) => {
    expect(matchesNamespace([entry], namespace)).toBe(expected);
  });

  it('matches no kube- namespace with any pattern', async () => {
    await fc.assert(
      fc.property(fc.nat(11), fc.nat(11), (from, length) => {
        const name = 'kube-system';
        const pattern = `${name.slice(0, from)}*${name.slice(from + length)}`;
        expect(matchesNamespace([pattern], name)).toBe(false);
      }),
    );
  });
});

describe('action inputs', () => {
  it.each([
    [' 1 Gi\n', '1Gi'],
    ['1gi', '1Gi'],
    ['1.5 GiB', '1.5Gi'],
    ['100 m', '100m'],
    ['100 M', '100M'],
    ['1 GB', '1 GB'],
    ['1 000Mi', '1 000Mi'],
  ])('normalizes the quantity %j to %j', (text, expected) => {
    expect(normalizeQuantity(text)).toBe(expected);
  });

  it('creates the same app from typed and clean values', () => {
    expect(
      parseConsulInput({
        cluster: ' Prod EU ',
        namespace: 'Shop ',
        name: 'Consul\n',
        image: ' hashicorp/consul:1.22 ',
        entityRef: 'component:default/consul ',
        persistence: { type: 'claim', size: '2 GiB', storageClass: ' Fast' },
        resources: { requests: { cpu: '100 m', memory: '128mi' } },
      }),
    ).toEqual(
      parseConsulInput({
        cluster: 'Prod EU',
        namespace: 'shop',
        name: 'consul',
        image: 'hashicorp/consul:1.22',
        entityRef: 'component:default/consul',
        persistence: { type: 'claim', size: '2Gi', storageClass: 'fast' },
        resources: { requests: { cpu: '100m', memory: '128Mi' } },
      }),
    );
  });
});

describe('annotations', () => {
  const entity = (annotations: Record<string, string>) => ({
    kind: 'Component',
    metadata: { name: 'shop', annotations },
  });
  const ref = { cluster: 'Frankfurt, DE', namespace: 'shop', name: 'web' };
  const labels = { 'backstage.io/kubernetes-id': 'web' };
  const statefulSet = { ...ref, labels, templateLabels: {} };

  it.each<Record<string, string>>([
    { 'stateful-apps.io/statefulset': 'Frankfurt, DE/shop/web,' },
    {
      'backstage.io/kubernetes-id': 'web\n',
      'backstage.io/kubernetes-namespace': ' Shop',
      'backstage.io/kubernetes-cluster': 'Frankfurt, DE ',
    },
  ])('selects the app by %j', annotations => {
    const candidates = [{ cluster: ref.cluster, statefulSet }];
    expect(selectAppsForEntity(entity(annotations), candidates)).toMatchObject({
      refs: [ref],
      errors: [],
    });
  });

  it('names a misspelt key', () => {
    expect(
      findAnnotationErrors(entity({ 'statefulapps.io/statefulSets': 'a/b' })),
    ).toEqual([expect.stringMatching(/mean "stateful-apps.io\/statefulset"/)]);
    expect(
      findAnnotationErrors(entity({ 'stateful-apps.io/entity': 'a' })),
    ).toEqual([]);
  });

  it('names the nearest cluster instead of permissions', () => {
    expect(
      explainMissingApps(
        entity({ 'stateful-apps.io/statefulset': 'Prod/shop/web' }),
        [],
        [{ name: 'prod', state: 'live', notLive: [] }],
      ),
    ).toEqual([
      'There is no cluster "Prod" (annotation stateful-apps.io/statefulset). Did you mean "prod"?',
    ]);
  });

  it('links a StatefulSet to one entity per line', () => {
    const annotations = { 'stateful-apps.io/entity': 'web\nresource:db\n' };
    const set = { labels: {}, annotations };
    expect(pointsBackAt(set, 'resource:default/db')).toBe(true);
  });
});
