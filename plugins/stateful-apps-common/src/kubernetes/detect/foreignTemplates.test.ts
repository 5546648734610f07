import { detectApp } from './detectApp';

const CONSUL = { name: 'consul', image: 'hashicorp/consul:1.22' };
const APP = { name: 'app', image: 'example/app' };
const NGINX = { name: 'nginx', image: 'nginx' };
const AGENT = { ...CONSUL, args: ['agent', '-config-dir=/etc/agent'] };
const ENV_FROM = [{ configMapRef: { name: 'env' } }];

const ports = (...numbers: number[]) =>
  numbers.map(containerPort => ({ containerPort }));
const mounts = (...paths: string[]) => paths.map(mountPath => ({ mountPath }));

function detect(containers: object[], annotations: object = {}) {
  const entries = Object.entries(annotations).map(([key, value]) => [
    `stateful-apps.io/${key}`,
    value,
  ]);
  return detectApp({ spec: { containers } }, Object.fromEntries(entries));
}

describe('a template that does not state a server', () => {
  it.each<[string, object[]]>([
    ['a start script', [{ ...CONSUL, command: ['sh', '/etc/start.sh'] }]],
    ['the default arguments', [CONSUL]],
    ['envFrom', [{ ...CONSUL, args: ['agent'], envFrom: ENV_FROM }]],
    [
      'a mounted configuration',
      [{ ...CONSUL, args: ['agent'], volumeMounts: mounts('/consul/config') }],
    ],
    ['HCL', [APP, { ...CONSUL, args: ['agent', '-hcl=server = true'] }]],
    ['the Raft port', [{ ...AGENT, ports: ports(8300) }, APP]],
  ])('is Consul with %s', (_, containers) => {
    expect(detect(containers).kind).toBe('consul');
  });

  it.each<[string, object[], string]>([
    ['a sidecar', [APP, AGENT], 'consul'],
    ['a sidecar that is listed first', [AGENT, APP], 'consul'],
    ["Consul's ports", [{ ...APP, ports: ports(8500, 8301) }], 'app'],
    ['a similar image', [{ ...APP, image: 'example/consul-server' }], 'app'],
    ['a toolbox', [{ ...CONSUL, command: ['sleep', '1000'] }], 'consul'],
  ])('has a container to query with %s', (_, containers, container) => {
    expect(detect(containers)).toMatchObject({
      kind: 'other',
      candidate: { kind: 'consul', endpoint: { container, port: 8500 } },
    });
  });

  it.each([
    { ...APP, ports: ports(8500) },
    { ...APP, image: 'prom/consul-exporter' },
  ])('has none with %j', container => {
    expect(detect([container])).toEqual({ kind: 'other', settings: [] });
  });

  it('is a web server if nginx has an agent beside it', () => {
    expect(detect([NGINX, AGENT]).kind).toBe('web');
  });

  it.each([
    [{ CONSUL_SERVER_MODE: 'client' }, 'other'],
    [{ CONSUL_SERVER_MODE: 'server' }, 'consul'],
    [{ CONSUL_AGENT_MODE: 'client' }, 'other'],
    [{ CONSUL_AGENT_MODE: 'server', CONSUL_SERVER_MODE: 'client' }, 'consul'],
  ])("follows Bitnami's %j", (values, kind) => {
    const env = Object.entries(values).map(([name, value]) => ({
      name,
      value,
    }));
    expect(detect([{ ...CONSUL, image: 'bitnami/consul', env }]).kind).toBe(
      kind,
    );
  });
});

describe('settings that the template cannot show', () => {
  it.each([
    [{ envFrom: ENV_FROM }, 'envFrom'],
    [{ image: 'example/consul' }, 'the image'],
    [{ volumeMounts: mounts('/consul') }, '/consul'],
  ])('are unknown, not off: %j', (fields, place) => {
    const server = { ...CONSUL, args: ['agent', '-server'], ...fields };
    const { consul } = detect([server]);
    expect(consul?.unread).toEqual([place]);
    expect(consul?.acl).toBeUndefined();
  });
});

describe('nginx with its own configuration', () => {
  const proxy = {
    ...NGINX,
    volumeMounts: mounts('/etc/nginx/conf.d'),
    readinessProbe: { httpGet: { path: '/healthz', port: 8080 } },
  };

  it('has no known document root, and is checked like its readiness probe', () => {
    const { data, endpoint } = detect([proxy]);
    expect(data).toBeUndefined();
    expect(endpoint).toMatchObject({ port: 8080, path: '/healthz' });
  });

  it('keeps the default root if a volume is mounted there', () => {
    const volumeMounts = mounts('/etc/nginx/conf.d', '/usr/share/nginx/html');
    const { data, endpoint } = detect([{ ...proxy, volumeMounts }]);
    expect(data?.path).toBe('/usr/share/nginx/html');
    expect(endpoint?.path).toBeUndefined();
  });
});

describe('annotations', () => {
  const ADMIN = { ...APP, ports: [{ name: 'admin', containerPort: 9000 }] };

  it('set the kind, container, port and path, however they are typed', () => {
    const app = detect([NGINX, ADMIN], {
      kind: ' Web\n',
      container: 'app ',
      port: 'Admin',
      'web-path': '/Status/ok\n',
    });
    expect(app.kind).toBe('web');
    expect(app.annotationErrors).toBeUndefined();
    expect(app.endpoint).toEqual({
      container: 'app',
      scheme: 'http',
      port: 9000,
      path: '/Status/ok',
    });
  });

  it.each([
    ['8080', 'http', 8080],
    ['8501', 'https', 8501],
    ['https:9500', 'https', 9500],
    ['http:8443', 'http', 8443],
  ])('take port %s', (value, scheme, port) => {
    const { endpoint } = detect([APP], { kind: 'consul', port: value });
    expect(endpoint).toEqual({ container: 'app', scheme, port });
  });

  it('stop all queries with kind other', () => {
    const { kind, candidate, endpoint } = detect([CONSUL], { kind: 'other' });
    expect([kind, candidate, endpoint]).toEqual([
      'other',
      undefined,
      undefined,
    ]);
  });

  it.each([
    ['kind', 'consull', 'use consul, web or other'],
    ['container', 'proxy', "the pod's containers are nginx"],
    ['port', '0', 'from 1 to 65535'],
    ['port', '65536', 'from 1 to 65535'],
    ['port', 'admin', 'a port of container nginx'],
    ['web-path', 'healthz', 'such as /healthz'],
    ['web-path', '/a/../b', 'such as /healthz'],
    ['web-path', '/a?b', 'such as /healthz'],
  ])('name an invalid %s: %s', (key, value, fix) => {
    const { annotationErrors, ...app } = detect([NGINX], { [key]: value });
    expect(app).toEqual(detect([NGINX]));
    expect(annotationErrors).toEqual([expect.stringContaining(fix)]);
    expect(annotationErrors![0]).toContain(
      `stateful-apps.io/${key}="${value}"`,
    );
  });

  it.each(['port', 'web-path'])('name a %s that applies to nothing', key => {
    expect(detect([APP], { [key]: '80' }).annotationErrors).toEqual([
      expect.stringContaining('set stateful-apps.io/kind'),
    ]);
  });
});
