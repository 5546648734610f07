import { ClusterStatusView } from '../common';
import { explainMissingApps } from './selectAppsForEntity';

const OURS = 'stateful-apps.io/statefulset';
const FOUND = [{ cluster: 'prod', namespace: 'course', name: 'consul' }];
const CLUSTERS: ClusterStatusView[] = [
  { name: 'prod', state: 'live', notLive: [] },
  { name: 'test', state: 'failed', notLive: [] },
];

function explain(
  annotations: Record<string, string>,
  found = FOUND,
  clusters = CLUSTERS,
): string[] {
  const entity = { kind: 'Component', metadata: { name: 'a', annotations } };
  return explainMissingApps(entity, found, clusters);
}

describe('explainMissingApps', () => {
  it('ignores a cluster that is not searched', () => {
    expect(
      explain({
        [OURS]: 'prod/course/consul',
        'backstage.io/kubernetes-id': 'consul',
        'backstage.io/kubernetes-cluster': 'prod',
      }),
    ).toEqual([]);
  });

  it.each([
    ['prod/corse/consul', 'StatefulSet prod/corse/consul was not found'],
    ['test/course/consul', 'Cluster "test" cannot be read'],
    ['course/consul', 'Cluster "test" cannot be read'],
    ['pord/course/consul,pord/course/web', 'There is no cluster "pord"'],
  ])(
    'reports once what %s lacks, next to an app that was found',
    (named, words) => {
      expect(explain({ [OURS]: `prod/course/consul,${named}` })).toEqual([
        expect.stringContaining(words),
      ]);
    },
  );

  it('reports an unreadable cluster in which labels may select apps', () => {
    expect(explain({ 'backstage.io/kubernetes-id': 'consul' })).toEqual([
      expect.stringContaining('Cluster "test" cannot be read'),
    ]);
  });

  it('names a missing app in a cluster that failed after returning another', () => {
    const found = [{ cluster: 'test', namespace: 'course', name: 'a' }];
    expect(explain({ [OURS]: 'test/course/a,test/course/b' }, found)).toEqual([
      expect.stringContaining('test/course/b was not found'),
    ]);
  });

  it('leaves a failed cluster to the page if no app was found', () => {
    expect(explain({ [OURS]: 'test/course/a' }, [])).toEqual([]);
  });

  it('names an unreadable namespace as a possible cause', () => {
    const notLive = [{ resource: 'statefulsets', state: 'forbidden' }];
    const prod = {
      name: 'prod',
      state: 'partial',
      message: 'No RBAC.',
      notLive,
    };
    expect(
      explain({ [OURS]: 'shop/a' }, [], [prod as ClusterStatusView]),
    ).toEqual([expect.stringContaining('only partly readable. No RBAC.')]);
  });

  it('does not report a name as missing if no cluster could be searched', () => {
    const named = { [OURS]: 'course/a' };
    expect(explain(named, [], CLUSTERS.slice(1))).toEqual([]);
    expect(explain(named, [])).toEqual([
      expect.stringContaining('course/a was not found'),
    ]);
  });

  it('reports an unknown cluster in the Kubernetes plugin’s annotation, truncated', () => {
    const [sentence] = explain({
      'backstage.io/kubernetes-id': 'consul',
      'backstage.io/kubernetes-cluster': 'x'.repeat(10_000),
    });
    expect(sentence).toMatch(/^There is no cluster "xxx/);
    expect(sentence.length).toBeLessThan(500);
  });
});
