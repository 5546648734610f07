import { buildApp, parseConsulInput, parseNginxInput } from '../../common';
import { listNeededRights } from './permissions';

const place = { cluster: 'one', namespace: 'course', name: 'web' };
const consul = (choices: object = {}) =>
  parseConsulInput({ ...place, ...choices });
const nginx = (choices: object = {}) =>
  parseNginxInput({ ...place, ...choices });

describe('listNeededRights', () => {
  it('lists each verb once, including what the Role grants', () => {
    const rights = listNeededRights(buildApp(consul({ tls: true })), true);
    const words = rights.map(({ verb, group, resource, namespace }) =>
      [verb, group, resource, namespace ?? '*'].join(' '),
    );
    expect(new Set(words).size).toBe(words.length);
    for (const word of [
      'create  secrets course',
      'patch apps statefulsets course',
      'get policy poddisruptionbudgets course',
      'create rbac.authorization.k8s.io rolebindings course',
      'list  pods course',
      'create  namespaces *',
    ]) {
      expect(words).toContain(word);
    }
    const web = listNeededRights(buildApp(nginx()), false);
    expect(new Set(web.map(({ resource }) => resource))).toEqual(
      new Set([
        'configmaps',
        'poddisruptionbudgets',
        'services',
        'statefulsets',
      ]),
    );
  });
});
