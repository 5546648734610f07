import { barePodQueries } from './podQueries';

const SELECTOR = 'backstage.io/kubernetes-label-selector';
const NO_CONTROLLER = '!pod-template-hash,!controller-revision-hash';

const queries = (annotations, cluster = 'prod') =>
  barePodQueries({ metadata: { annotations } }, cluster, ['prod', 'test']);

describe('barePodQueries', () => {
  it('sends the label selector, and leaves out the pods of controllers', () => {
    expect(
      queries({
        [SELECTOR]: 'app=web, tier notin (a,b), live, !old',
        'backstage.io/kubernetes-namespace': 'shop',
      }),
    ).toEqual([
      {
        namespace: 'shop',
        labelSelector: `app in (web),tier notin (a,b),live,!old,${NO_CONTROLLER}`,
      },
    ]);
  });

  it('looks up references by name, in their cluster', () => {
    const annotations = { 'stateful-apps.io/statefulset': 'test/shop/web' };
    expect(queries(annotations)).toEqual([]);
    expect(queries(annotations, 'test')).toEqual([
      { namespace: 'shop', fieldSelector: 'metadata.name=web' },
    ]);
  });

  it.each([
    {},
    { 'backstage.io/kubernetes-id': 'a),b in (c' },
    { [SELECTOR]: 'app=web', 'backstage.io/kubernetes-cluster': 'test' },
  ])('sends nothing for %j', annotations => {
    expect(queries(annotations)).toEqual([]);
  });
});
