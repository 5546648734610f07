import { defaultPodSpec } from '../defaults/defaultPodSpec';
import { validatePodSpec } from './validatePodSpec';

/** The expected messages are those of a real Kubernetes 1.34 cluster. */
describe('validatePodSpec', () => {
  function faults(container: object, rest: object = {}): string[] {
    const spec = {
      containers: [{ name: 'n', image: 'nginx', ...container }],
      ...rest,
    };
    defaultPodSpec(spec);
    return validatePodSpec('spec', spec).map(
      ({ field, message }) => `${field}: ${message}`,
    );
  }
  const env = (variable: object) => ({ env: [variable] });
  const ports = (...names: string[]) => ({
    ports: names.map((name, index) => ({ containerPort: 80 + index, name })),
  });
  const from = (source: object) => env({ name: 'A', valueFrom: source });

  it.each([
    [
      { readinessProbe: { httpGet: { port: 1, scheme: 'X' } } },
      'readinessProbe.httpGet.scheme: Unsupported value: "X": supported values: "HTTP", "HTTPS"',
    ],
    [
      { readinessProbe: {} },
      'readinessProbe: Required value: must specify a handler type',
    ],
    [
      { lifecycle: { preStop: { exec: {} } } },
      'lifecycle.preStop.exec.command: Required value',
    ],
    [
      { resources: { requests: { cpu: '2' }, limits: { cpu: '1500m' } } },
      'resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1500m',
    ],
    [
      { imagePullPolicy: 'X' },
      'imagePullPolicy: Unsupported value: "X": supported values: "Always", "IfNotPresent", "Never"',
    ],
    [env({ value: '1' }), 'env[0].name: Required value'],
    [
      env({ name: 'A B=' }),
      `env[0].name: Invalid value: "A B=": a valid environment variable name must consist only of printable ASCII characters other than '='`,
    ],
    [
      from({ fieldRef: { fieldPath: 'metadata.foo' } }),
      'env[0].valueFrom.fieldRef.fieldPath: Invalid value: "metadata.foo": error converting fieldPath: field label not supported: metadata.foo',
    ],
    [
      from({ secretKeyRef: { name: 's' } }),
      'env[0].valueFrom.secretKeyRef.key: Required value',
    ],
    [
      env({
        name: 'A',
        value: '1',
        valueFrom: { fieldRef: { fieldPath: 'metadata.name' } },
      }),
      'env[0].valueFrom: Invalid value: "": may not be specified when `value` is not empty',
    ],
    [ports('web', 'web'), 'ports[1].name: Duplicate value: "web"'],
    [
      ports('this-name-is-too-long'),
      'ports[0].name: Invalid value: "this-name-is-too-long": must be no more than 15 characters',
    ],
  ])('refuses a container with %j', (container, fault) => {
    expect(faults(container)).toEqual([`spec.containers[0].${fault}`]);
  });

  it('refuses resources that no container has', () => {
    expect(faults({ resources: { requests: { foo: '1' } } })).toEqual([
      'spec.containers[0].resources.requests[foo]: Invalid value: "foo": must be a standard resource type or fully qualified',
      'spec.containers[0].resources.requests[foo]: Invalid value: "foo": must be a standard resource for containers',
    ]);
    expect(faults({ resources: { limits: { memory: '1Gi' } } })).toEqual([]);
  });

  it.each([
    [
      { volumes: [{ name: 'v', secret: {}, emptyDir: {} }] },
      'volumes[0].secret: Forbidden: may not specify more than 1 volume type',
    ],
    [
      { volumes: [{ name: 'v', secret: {} }] },
      'volumes[0].secret.secretName: Required value',
    ],
    [
      {
        volumes: [
          {
            name: 'v',
            configMap: { name: 'x', items: [{ key: 'a', path: '../b' }] },
          },
        ],
      },
      `volumes[0].configMap.items[0].path: Invalid value: "../b": must not contain '..'`,
    ],
    [
      { tolerations: [{ key: 'a', operator: 'X' }] },
      'tolerations[0].operator: Unsupported value: "X": supported values: "Equal", "Exists"',
    ],
    [
      { securityContext: { fsGroup: -1 } },
      'securityContext.fsGroup: Invalid value: -1: must be between 0 and 2147483647, inclusive',
    ],
    [
      {
        affinity: {
          podAntiAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              { weight: 0, podAffinityTerm: { topologyKey: 'x' } },
            ],
          },
        },
      },
      'affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight: Invalid value: 0: must be in the range 1-100',
    ],
  ])('refuses %j', (rest, fault) => {
    expect(faults({}, rest)).toEqual([`spec.${fault}`]);
  });

  it('tells mounts that are one over the other', () => {
    const mount = { name: 'v', mountPath: '/a' };
    expect(
      faults(
        { volumeMounts: [mount, mount] },
        { volumes: [{ name: 'v', emptyDir: {} }] },
      ),
    ).toEqual([
      'spec.containers[0].volumeMounts[1].mountPath: Invalid value: "/a": must be unique',
    ]);
  });

  it('takes what Consul and nginx are made of', () => {
    expect(
      faults(
        {
          env: [
            { name: 'EMPTY', value: '' },
            {
              name: 'POD',
              valueFrom: { fieldRef: { fieldPath: 'metadata.name' } },
            },
            {
              name: 'APP',
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['app']" } },
            },
          ],
          readinessProbe: {
            httpGet: { path: '/', port: 8501, scheme: 'HTTPS' },
          },
          lifecycle: { preStop: { exec: { command: ['consul', 'leave'] } } },
          volumeMounts: [{ name: 'tls', mountPath: '/tls' }],
        },
        {
          volumes: [{ name: 'tls', secret: { secretName: 's' } }],
          affinity: {
            podAntiAffinity: {
              requiredDuringSchedulingIgnoredDuringExecution: [
                { topologyKey: 'kubernetes.io/hostname' },
              ],
            },
          },
          securityContext: { fsGroup: 1000 },
        },
      ),
    ).toEqual([]);
  });
});
