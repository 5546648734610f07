import { buildApp, parseNginxInput } from '../common';
import { describedEntity } from './describedEntity';

const entity = {
  owner: 'group:default/guests',
  title: 'Pages "of" Anna',
  description: 'ä'.repeat(500),
};

function marksOf(input: object) {
  const { objects } = buildApp(
    parseNginxInput({
      cluster: 'one',
      namespace: 'course',
      name: 'pages',
      ...input,
    }),
  );
  const set = objects.find(({ kind }) => kind === 'StatefulSet')!;
  const { labels = {}, annotations = {} } = set.metadata;
  return { labels, annotations };
}

describe('describedEntity', () => {
  it('reads the description from the create request', () => {
    const marks = marksOf({ entityRef: 'component:default/Pages', entity });
    expect(describedEntity(marks)).toEqual({
      entityRef: 'component:default/pages',
      description: entity,
    });
  });

  it('returns nothing without a description', () => {
    expect(describedEntity(marksOf({}))).toBeUndefined();
    expect(
      describedEntity(marksOf({ entityRef: 'component:default/pages' })),
    ).toBeUndefined();
  });

  it('returns nothing for a StatefulSet that the plugin did not create', () => {
    const marks = marksOf({ entityRef: 'component:default/pages', entity });
    const labels = { ...marks.labels, 'app.kubernetes.io/managed-by': 'Helm' };
    expect(describedEntity({ ...marks, labels })).toBeUndefined();
  });

  it.each(['', '{', 'null', '{"owner":"nobody"}', '{"owner":1}', '{"x":2}'])(
    'returns nothing for the description %j',
    text => {
      const marks = marksOf({ entityRef: 'component:default/pages', entity });
      const annotations = {
        ...marks.annotations,
        'stateful-apps.io/catalog-info': text,
      };
      expect(describedEntity({ ...marks, annotations })).toBeUndefined();
    },
  );
});
