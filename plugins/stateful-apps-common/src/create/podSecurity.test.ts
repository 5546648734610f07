import {
  fitManifests,
  fitRequest,
  keepOmittedOfApp,
} from '@stateful-apps/engine/create';
import released from './__fixtures__/releasedPodTemplates.json';
import { buildApp } from './buildApp';
import {
  parseConsulInput,
  parseCreateAppRequest,
  parseNginxInput,
} from './input/parse';
import { setOf } from './manifests';

function requestOf(kind, input) {
  const parse = kind === 'nginx' ? parseNginxInput : parseConsulInput;
  const request = parse({
    cluster: 'one',
    namespace: 'shop',
    name: 'app',
    ...input,
  });
  // The backend parses the action's request again.
  return parseCreateAppRequest(request);
}

const build = (kind, input) => buildApp(requestOf(kind, input)).objects;

const templateOf = (kind, input) => build(kind, input).at(-1).spec.template;

// The fixture was written from the first release of 0.1.0. Do not edit it:
// any difference in a pod template restarts the app when its request is rerun.
describe.each(released)('$kind with $input', ({ kind, input, template }) => {
  it.each([{}, { podSecurity: 'default' }])(
    'keeps its released pod template in a rerun with %j',
    more => {
      const set = build(kind, input).at(-1);
      set.spec.template = template;
      const asked = requestOf(kind, { ...input, ...more });
      const app = { set };
      const request = fitRequest(keepOmittedOfApp(asked, app), app);
      expect(setOf(fitManifests(request, { set })).spec.template).toEqual(
        template,
      );
    },
  );

  it.each(['restricted', 'arbitrary-uid'])(
    'meets Pod Security restricted with %s',
    podSecurity => {
      const { spec } = templateOf(kind, { ...input, podSecurity });
      expect(spec.securityContext).toMatchObject({
        runAsNonRoot: true,
        seccompProfile: { type: 'RuntimeDefault' },
      });
      for (const container of [
        ...(spec.initContainers ?? []),
        ...spec.containers,
      ]) {
        expect(container.securityContext).toEqual({
          allowPrivilegeEscalation: false,
          capabilities: { drop: ['ALL'] },
        });
        for (const { containerPort } of container.ports ?? []) {
          expect(containerPort).toBeGreaterThanOrEqual(1024);
        }
      }
      const ids = JSON.stringify(spec).match(/runAsUser|runAsGroup|fsGroup/g);
      expect(ids?.length).toBe(podSecurity === 'restricted' ? 3 : undefined);
    },
  );
});

it('gives nginx a configuration for the port that its pod declares', () => {
  const objects = build('nginx', { podSecurity: 'restricted' });
  const { volumes, containers } = objects.at(-1).spec.template.spec;
  const { configMap } = volumes.find(({ name }) => name === 'config');
  const { data } = objects.find(it => it.metadata.name === configMap.name);
  expect(data['nginx.conf']).toContain(
    `listen ${containers[0].ports[0].containerPort};`,
  );
});

it('gives Consul a writable data directory under an arbitrary UID', () => {
  const { spec } = templateOf('consul', {
    preset: 'course',
    podSecurity: 'arbitrary-uid',
  });
  expect(spec.volumes).toEqual([{ name: 'data', emptyDir: {} }]);
  expect(spec.containers[0].volumeMounts).toEqual([
    { name: 'data', mountPath: '/consul/data' },
  ]);
});

it('does not restart a recommended Consul cluster that switches to restricted', () => {
  expect(templateOf('consul', { podSecurity: 'restricted' })).toEqual(
    templateOf('consul', {}),
  );
});
