import { pointsBackAt } from './entityLink';

const KEY = 'stateful-apps.io/entity';

describe('pointsBackAt', () => {
  it.each([
    ['component:default/consul', true],
    ['Component:Default/Consul', true],
    ['consul', true],
    ['component:consul', true],
    ['component:other/consul', false],
    ['resource:default/consul', false],
    ['a:b:c/d', false],
    ['', false],
  ])(
    'an annotation with the reference is for %j: %s',
    (entityRef, expected) => {
      const set = {
        labels: {},
        annotations: { [KEY]: 'component:default/consul' },
      };
      expect(pointsBackAt(set, entityRef)).toBe(expected);
    },
  );

  it('accepts several references in one annotation', () => {
    const set = {
      labels: {},
      annotations: { [KEY]: 'web, resource:shop/consul,' },
    };
    expect(pointsBackAt(set, 'resource:shop/consul')).toBe(true);
    expect(pointsBackAt(set, 'component:default/web')).toBe(true);
    expect(pointsBackAt(set, 'component:default/other')).toBe(false);
  });

  it.each([
    ['resource: shop/db', ['resource:shop/db']],
    ['resource : shop / db', ['resource:shop/db']],
    ['resource:shop/db component:api', ['resource:shop/db', 'api']],
    ['Payments API', []],
    ['resource:shop/db api', []],
    ['Payments API; payments', ['payments']],
  ])('links the annotation %j only to %j', (annotation, expected) => {
    const set = { labels: {}, annotations: { [KEY]: annotation } };
    const refs = ['resource:shop/db', 'shop/db', 'db', 'payments', 'api'];
    expect(refs.filter(ref => pointsBackAt(set, ref))).toEqual(expected);
  });

  it('accepts the label', () => {
    const set = {
      labels: { [KEY]: 'component.default.my.app' },
      annotations: {},
    };
    expect(pointsBackAt(set, 'component:default/my.app')).toBe(true);
    expect(pointsBackAt(set, 'component:default/app')).toBe(false);
  });

  it('is false without an annotation or label', () => {
    expect(
      pointsBackAt({ labels: {}, annotations: {} }, 'component:default/consul'),
    ).toBe(false);
  });
});
