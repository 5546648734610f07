import * as fc from 'fast-check';
import { parse } from 'yaml';
import { buildApp, buildSecret, parseConsulInput } from '../common';
import { diffObject } from './diff';

const place = { cluster: 'one', namespace: 'course', name: 'web' };

function setOf(choices: object): any {
  const { objects } = buildApp(parseConsulInput({ ...place, ...choices }));
  return structuredClone(objects.at(-1));
}

const bookkeeping = {
  uid: 'u',
  resourceVersion: '7',
  generation: 2,
  creationTimestamp: '2026-01-01T00:00:00Z',
  managedFields: [{ manager: 'x' }],
};

describe('diffObject', () => {
  it('is empty if only server-maintained fields change', () => {
    const before = setOf({});
    const after = setOf({});
    Object.assign(after.metadata, bookkeeping);
    after.status = { replicas: 3 };
    expect(diffObject(before, after)).toEqual([]);
    expect(diffObject(undefined, undefined)).toEqual([]);
  });

  it('shows a change under its parent keys', () => {
    const before = setOf({ servers: 3, persistence: { type: 'emptyDir' } });
    const after = setOf({
      servers: 5,
      persistence: { type: 'emptyDir' },
      minQuorum: 2,
      image: 'hashicorp/consul:1.21',
    });
    expect(diffObject(before, after)).toEqual([
      ' spec:',
      '-  replicas: 3',
      '+  replicas: 5',
      '   template:',
      '     spec:',
      '       containers:',
      '         - name: consul',
      '-          image: hashicorp/consul:1.22.5',
      '+          image: hashicorp/consul:1.21',
      '           args:',
      '-            - -bootstrap-expect=3',
      '+            - -bootstrap-expect=5',
    ]);
  });

  it('does not use a removed line as the parent of an added line', () => {
    const before = { spec: { hosts: ['a'] }, type: 'x' };
    const after = { spec: { hosts: ['a', 'b'] } };
    expect(diffObject(before, after)).toEqual([
      ' spec:',
      '   hosts:',
      '-type: x',
      '+    - b',
    ]);
  });

  it('shows a created or deleted object in full, starting with its kind', () => {
    const set = setOf({});
    const came = diffObject(undefined, set);
    expect(came.slice(0, 2)).toEqual([
      '+apiVersion: apps/v1',
      '+kind: StatefulSet',
    ]);
    expect(parse(came.map(line => line.slice(1)).join('\n'))).toEqual(set);
    const went = diffObject(set, undefined);
    expect(went.map(line => line[0])).toEqual(came.map(() => '-'));
  });

  it('never shows Secret values, even from the last-applied annotation', () => {
    const [need] = buildApp(parseConsulInput(place)).secrets;
    const before: any = buildSecret(need, { key: 'hunter1', same: 'hunter2' });
    const after: any = buildSecret(need, {
      key: 'hunter3',
      same: 'hunter2',
      more: 'hunter4',
    });
    before.metadata.annotations = {
      ...before.metadata.annotations,
      'kubectl.kubernetes.io/last-applied-configuration': 'hunter5',
    };
    after.stringData = { text: 'hunter6' };
    const diff = diffObject(before, after);
    expect(diff).toEqual([
      ' data:',
      '-  key: <set>',
      '+  key: <changed>',
      '+  more: <set>',
      '+stringData:',
      '+  text: <set>',
    ]);
    const all = [
      ...diff,
      ...diffObject(undefined, before),
      ...diffObject(after, undefined),
    ].join('\n');
    for (let n = 1; n <= 6; n++) {
      expect(all).not.toContain(`hunter${n}`);
      expect(all).not.toContain(btoa(`hunter${n}`));
    }
  });

  it('handles huge and malformed objects', async () => {
    const pages = (text: string) => ({
      kind: 'ConfigMap',
      data: {
        0: Array.from({ length: 20_000 }, (_, n) => `${text} ${n}`).join('\n'),
      },
    });
    const diff = diffObject(pages('old'), pages('new'));
    expect(diff).toHaveLength(401);
    expect(diff.at(-1)).toMatch(/… and \d+ more lines$/);
    await fc.assert(
      fc.property(fc.anything(), fc.anything(), (before, after) => {
        for (const line of diffObject(before, after)) {
          expect(line).toMatch(/^[-+ ]/);
        }
      }),
      { numRuns: 50 },
    );
  });
});
