import {
  configCheckSpec,
  NO_SIDECARS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { requireOwnVolume } from './appVolumes';

const template = {
  spec: {
    containers: [
      {
        name: 'consul',
        args: ['agent'],
        volumeMounts: [{ name: 'tls', mountPath: '/tls' }],
      },
    ],
    volumes: [{ name: 'tls', secret: { secretName: 'own' } }],
  },
};

function create(change) {
  const spec = configCheckSpec(template.spec, {
    name: 'consul',
    image: 'consul:1.14',
  });
  const body = JSON.parse(
    JSON.stringify({
      metadata: {
        labels: { 'stateful-apps.io/rescue': 'a' },
        annotations: NO_SIDECARS,
      },
      spec,
    }),
  );
  change(body);
  return requireOwnVolume(
    { app: 'consul', verb: 'create', resource: 'pods', body },
    async () => ({ spec: { template } }),
  );
}

it('allows the pod that follows from the StatefulSet', async () => {
  await expect(create(() => {})).resolves.toBeUndefined();
});

it.each([
  [
    'another Secret',
    ({ spec }) =>
      Object.assign(spec.volumes[0].secret, { secretName: 'other' }),
  ],
  ['another command', ({ spec }) => spec.containers[0].args.pop()],
  [
    'a label for a Service',
    ({ metadata }) => Object.assign(metadata.labels, { app: 'consul' }),
  ],
])('refuses %s', async (_, change) => {
  await expect(create(change)).rejects.toThrow('The gateway does not');
});
