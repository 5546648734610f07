import { buildApp, buildSecret, parseConsulInput } from '../common';
import { keepClaimTemplates } from './keepClaimTemplates';
import { commonOwnership, readOwnership } from './ownership';

const place = { cluster: 'one', namespace: 'course', name: 'web' };
const entityRef = 'component:default/web';
const owner = 'group:default/team';

function build(choices: object) {
  return buildApp(parseConsulInput({ ...place, ...choices }));
}

describe('ownership', () => {
  it('is recorded on every object, Secret and PVC', () => {
    const { objects, secrets } = build({
      entityRef: 'Component:default/Web',
      entity: { owner: 'group:default/Team' },
      tls: true,
      acls: true,
    });
    const set: any = objects.at(-1);
    const all = [
      ...objects,
      ...secrets.map(need => buildSecret(need, {})),
      ...set.spec.volumeClaimTemplates,
    ];
    expect(all.length).toBeGreaterThan(10);
    for (const object of all) {
      expect(readOwnership(object)).toEqual({ entityRef, owner });
    }
    expect(commonOwnership(all)).toEqual({ entityRef, owner });
  });

  it('is undefined unless all remaining objects agree', () => {
    const mark = (annotations?: object) => ({ metadata: { annotations } });
    const ours = mark({
      'stateful-apps.io/entity': entityRef,
      'stateful-apps.io/owner': owner,
    });
    expect(commonOwnership([ours, ours])).toEqual({ entityRef, owner });
    for (const other of [
      mark(),
      mark({ 'stateful-apps.io/entity': entityRef }),
      mark({
        'stateful-apps.io/entity': entityRef,
        'stateful-apps.io/owner': 'user:default/mallory',
      }),
      mark({ 'stateful-apps.io/entity': 'no reference' }),
      undefined,
    ]) {
      expect(commonOwnership([ours, other])).toBeUndefined();
      expect(commonOwnership([other, ours])).toBeUndefined();
    }
    expect(commonOwnership([])).toBeUndefined();
  });
});

describe('keepClaimTemplates', () => {
  it('keeps the immutable metadata of existing PVC templates', () => {
    const before: any = build({}).objects.at(-1);
    const wanted: any = build({ entityRef, servers: 5 }).objects.at(-1);
    const { spec }: any = keepClaimTemplates(wanted, before);
    expect(spec.replicas).toBe(5);
    expect(spec.volumeClaimTemplates).toEqual(before.spec.volumeClaimTemplates);
    expect(wanted.spec.volumeClaimTemplates).not.toEqual(
      before.spec.volumeClaimTemplates,
    );
  });

  it('changes nothing else', () => {
    const { objects } = build({ entityRef });
    for (const object of objects) {
      expect(keepClaimTemplates(object, undefined)).toEqual(object);
    }
  });
});
