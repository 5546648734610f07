import {
  buildApp,
  parseConsulInput,
  renderYaml,
} from '@stateful-apps/backstage-plugin-common';
import { NOT_PRUNED } from '@stateful-apps/backstage-plugin-common/internal';
import { desiredObject } from './objects';

const manifests = buildApp(
  parseConsulInput({ cluster: 'one', namespace: 'course', name: 'shop' }),
);

describe('protection from pruning', () => {
  it.each(manifests.objects)('covers a new $kind, but no template', object => {
    const { metadata, ...rest } = desiredObject(object, undefined) as any;
    expect(metadata.annotations).toMatchObject(NOT_PRUNED);
    expect(JSON.stringify([rest, renderYaml(manifests)[0]])).not.toMatch(
      'argocd',
    );
  });

  it.each([
    ['keeps it', NOT_PRUNED, NOT_PRUNED],
    ['does not bring it back', {}, undefined],
    [
      'leaves other options to their manager',
      { 'argocd.argoproj.io/sync-options': 'Replace=true' },
      undefined,
    ],
  ])('a later apply %s', (_, annotations, expected) => {
    const [object] = manifests.objects;
    const existing = { metadata: { name: 'shop', uid: 'a', annotations } };
    const { metadata } = desiredObject(object, existing) as any;
    expect(metadata.annotations).toEqual(expected);
  });
});
