import { chartApp, refusalOf } from '../__testUtils__/chartApp';
import { planRepair } from '../operations/plan/planRepair';

const PVC = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };

function risksOf(pod) {
  const plan = planRepair(chartApp({ pod }), { repair: 'restart' });
  expect(refusalOf(plan)).toBe('');
  return plan.risks ?? [];
}

describe.each([
  ['redis:7', /in \/data, which is on no volume/],
  ['postgres:16', /in \/var\/lib\/postgresql\/data, which is on no volume/],
  ['elasticsearch:8', /container mounts no volume for its data/],
])('%s, whose PVC only a sidecar mounts', (image, sentence) => {
  const db = { name: 'db', image, args: ['--verbose'] };
  const shell = { name: 'shell', image: 'busybox', ...PVC };
  const backup = { name: 'backup', image, ...PVC };

  it.each([
    ['after it', { containers: [db, shell] }],
    ['before it', { containers: [shell, db] }],
    ['of its own image', { containers: [db, { ...shell, image }] }],
    ['of its own image, before it', { containers: [backup, db] }],
    [
      'among the init containers',
      {
        containers: [db],
        initContainers: [{ ...shell, restartPolicy: 'Always' }],
      },
    ],
  ])('loses its data in a restart, with a sidecar %s', (_, pod) => {
    expect(risksOf(pod)).toMatchObject([
      { code: 'ContainerDataLost', sentence: expect.stringMatching(sentence) },
    ]);
  });
});

const redis = { name: 'redis', image: 'redis:7' };

it.each([
  [
    'both mount the PVC',
    [
      { name: 'backup', image: 'busybox', ...PVC },
      { ...redis, ...PVC },
    ],
  ],
  [
    'Redis is the cache of another app',
    [{ name: 'app', image: 'example/app', ...PVC }, redis],
  ],
  [
    'the server follows a client of its image',
    [
      { ...redis, name: 'cli' },
      { ...redis, ...PVC, ports: [{ containerPort: 6379 }] },
    ],
  ],
  [
    'the only container is named like a sidecar',
    [{ ...redis, ...PVC, name: 'backup' }],
  ],
])('has no risk if %s', (_, containers) => {
  expect(risksOf({ containers })).toEqual([]);
});
