import { ClusterStatusView } from '../model';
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
  it('has nothing to say of a cluster in which nothing is looked for', () => {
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
    'tells once what %s lacks beside an app that was found',
    (named, words) => {
      expect(explain({ [OURS]: `prod/course/consul,${named}` })).toEqual([
        expect.stringContaining(words),
      ]);
    },
  );

  it('tells of a cluster that cannot be read, where labels may select apps', () => {
    expect(explain({ 'backstage.io/kubernetes-id': 'consul' })).toEqual([
      expect.stringContaining('Cluster "test" cannot be read'),
    ]);
  });

  it('names what is missing in a cluster that has failed after it gave an app', () => {
    const found = [{ cluster: 'test', namespace: 'course', name: 'a' }];
    expect(explain({ [OURS]: 'test/course/a,test/course/b' }, found)).toEqual([
      expect.stringContaining('test/course/b was not found'),
    ]);
  });

  it('leaves a cluster that has failed to tell for itself where nothing was found', () => {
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

  it('blames no name that could be looked for nowhere', () => {
    const named = { [OURS]: 'course/a' };
    expect(explain(named, [], CLUSTERS.slice(1))).toEqual([]);
    expect(explain(named, [])).toEqual([
      expect.stringContaining('course/a was not found'),
    ]);
  });

  it('tells of the cluster in the annotation of plugin-kubernetes, in few words', () => {
    const [sentence] = explain({
      'backstage.io/kubernetes-id': 'consul',
      'backstage.io/kubernetes-cluster': 'x'.repeat(10_000),
    });
    expect(sentence).toMatch(/^There is no cluster "xxx/);
    expect(sentence.length).toBeLessThan(500);
  });
});
