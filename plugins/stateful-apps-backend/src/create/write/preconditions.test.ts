import {
  buildApp,
  KubernetesObject,
  parseConsulInput,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';
import { SecretObject } from '@stateful-apps/backstage-plugin-common/internal';
import { placeholderSecret } from '../secrets/objects';
import { objectRef } from './objects';
import { requireValid } from './preconditions';

const place = { cluster: 'one', namespace: 'course', name: 'web' };
const apps = [
  parseNginxInput(place),
  parseConsulInput({ ...place, preset: 'course' }),
  parseConsulInput({ ...place, tls: true, acls: true }),
].map(buildApp);
const objects = apps.flatMap(app => app.objects);
const secrets = apps.flatMap(app => app.secrets.map(placeholderSecret));

function check(object: KubernetesObject | SecretObject) {
  requireValid(object, objectRef(object));
}

describe('Kubernetes schema validation', () => {
  it('accepts every generated object', () => {
    expect(secrets).toHaveLength(4);
    for (const object of [...secrets, ...objects]) {
      expect(() => check(object)).not.toThrow();
    }
  });

  it('reports each invalid field', () => {
    const set: any = structuredClone(
      objects.find(({ kind }) => kind === 'StatefulSet'),
    );
    set.spec.replicas = 'three';
    delete set.spec.selector;
    expect(() => check(set)).toThrow(
      /^StatefulSet course\/web does not match .*selector.*replicas|replicas.*selector/,
    );
  });
});
