import * as fc from 'fast-check';
import { DetectedApp } from '../../model';
import { detectApp } from './detectApp';

function settingsOf(app: DetectedApp) {
  return Object.fromEntries(
    app.settings.map(({ name, value, source }) => [
      name,
      `${value} (${source})`,
    ]),
  );
}

function container(fields: object): unknown {
  return { spec: { containers: [{ name: 'main', ...fields }] } };
}

describe('detectApp', () => {
  it('reads CONSUL_LOCAL_CONFIG, after the arguments', () => {
    const app = detectApp(
      container({
        image: 'hashicorp/consul',
        args: ['agent', '-client=0.0.0.0'],
        env: [
          {
            name: 'CONSUL_LOCAL_CONFIG',
            value:
              '{"server":true,"client_addr":"127.0.0.1","ports":{"http":9500},"bootstrap_expect":5}',
          },
        ],
      }),
    );
    expect(settingsOf(app)).toMatchObject({
      'http-port': '9500 (config)',
      'bootstrap-expect': '5 (config)',
      client: '0.0.0.0 (args)',
    });
  });

  it.each([
    ['-hcl=acl { enabled = true default_policy = "deny" }', 'enabled (args)'],
    [
      '-hcl=acl = { default_policy = "deny"\n enabled = true }',
      'enabled (args)',
    ],
    ['-hcl=acl { enabled = false }', 'off (args)'],
    ['-hcl=acl { tokens { agent = "x" } }', undefined],
    ['-hcl=tls { enabled = true }', undefined],
  ])('detects from %s whether ACLs are enabled', (flag, value) => {
    const app = detectApp(
      container({
        image: 'hashicorp/consul',
        args: ['agent', '-server', flag],
      }),
    );
    expect(settingsOf(app).acl).toBe(value);
  });

  it('detects ACLs from configuration too', () => {
    const app = detectApp(
      container({
        image: 'hashicorp/consul',
        args: ['agent', '-server'],
        env: [
          { name: 'CONSUL_LOCAL_CONFIG', value: '{"acl":{"enabled":true}}' },
        ],
      }),
    );
    expect(settingsOf(app).acl).toBe('enabled (config)');
  });

  it.each<[string, string, string[], object]>([
    ['an argument', 'args', ['-hcl=acl { tokens { agent = "canary" } }'], {}],
    [
      'configuration',
      'config',
      [],
      {
        name: 'CONSUL_LOCAL_CONFIG',
        value: '{"acl":{"tokens":{"agent":"canary"}}}',
      },
    ],
    ['env', 'env', [], { name: 'CONSUL_HTTP_TOKEN', value: 'canary' }],
    ['a file', 'env', [], { name: 'CONSUL_HTTP_TOKEN_FILE', value: 'canary' }],
  ])('detects a token in %s without exposing it', (_, source, args, env) => {
    const app = detectApp(
      container({
        image: 'hashicorp/consul',
        args: ['agent', '-server', ...args],
        env: [env],
      }),
    );
    expect(settingsOf(app).token).toBe(`set (${source})`);
    expect(JSON.stringify(app)).not.toMatch('canary');
  });

  it.each([
    [['-server'], '127.0.0.1 (default)', '8500 (default)'],
    [['-server', '-config-dir=/etc/consul'], undefined, undefined],
  ])(
    'reports defaults only if all sources are read: %j',
    (flags, client, port) => {
      const app = detectApp(
        container({ image: 'hashicorp/consul', args: ['agent', ...flags] }),
      );
      expect(settingsOf(app).client).toBe(client);
      expect(settingsOf(app)['http-port']).toBe(port);
      expect(app.endpoint).toMatchObject({ scheme: 'http', port: 8500 });
    },
  );

  it.each<[string, string[], object | undefined, string | undefined]>([
    ['nothing', ['agent'], undefined, '/consul/data (image)'],
    ['an empty variable', ['agent'], { value: '' }, '/consul/data (image)'],
    ['a variable', ['agent'], { value: '/srv/env' }, '/srv/env (env)'],
    ['one from elsewhere', ['agent'], { valueFrom: {} }, undefined],
    [
      'a flag',
      ['agent', '-data-dir=/srv/flag'],
      { value: '/srv/env' },
      '/srv/flag (args)',
    ],
    ['a computed flag', ['agent', '-data-dir=$DIR'], undefined, undefined],
    [
      'a file, which no flag of the entry point overrules',
      ['docker-entrypoint.sh', 'consul', 'agent', '-config-dir=/consul/config'],
      { value: '/srv/env' },
      '/srv/file (config)',
    ],
  ])('finds the data of the official image by %s', (_, args, dir, expected) => {
    const app = detectApp(
      container({
        image: 'hashicorp/consul',
        args: [...args, '-server'],
        env: [
          { name: 'CONSUL_LOCAL_CONFIG', value: '{"data_dir":"/srv/file"}' },
          ...(dir ? [{ name: 'CONSUL_DATA_DIR', ...dir }] : []),
        ],
      }),
    );
    expect(settingsOf(app)['data-dir']).toBe(expected);
    expect(app.data?.path).toBe(expected?.split(' ')[0]);
  });

  it('does not rely on a directory that is a variable', () => {
    const app = detectApp(
      container({ command: ['consul', 'agent', '-server', '-data-dir=$DIR'] }),
    );
    expect(app.kind).toBe('consul');
    expect(app.data).toBeUndefined();
  });

  it.each([
    ['a client agent', { image: 'hashicorp/consul', args: ['agent'] }],
    [
      'one that says it is no server',
      { command: ['consul', 'agent', '-server=false', '-config-dir=/etc/c'] },
    ],
    ['another command of Consul', { command: ['consul', 'snapshot', 'agent'] }],
    [
      'an agent of something else',
      { image: 'vault', args: ['agent', '-server'] },
    ],
    ['an exporter', { image: 'nginx/nginx-prometheus-exporter:1' }],
    [
      'a web port of something else',
      { image: 'app', ports: [{ name: 'http', containerPort: 80 }] },
    ],
    ['nothing', {}],
  ])('does not detect %s as a known app', (_, fields) => {
    expect(detectApp(container(fields)).kind).toBe('other');
  });

  it.each([
    ['-config-file=/etc/consul.json', true],
    ['-server', undefined],
    ['-bootstrap-expect=3', undefined],
  ])('leaves open whether an agent with %s is a client: %s', (flag, open) => {
    const app = detectApp(
      container({ image: 'hashicorp/consul', args: ['agent', flag] }),
    );
    expect(app.kind).toBe('consul');
    expect(app.consul!.mayBeClient).toBe(open);
  });

  it('detects nginx only as the first container', () => {
    const nginx = { name: 'nginx', image: 'nginx' };
    const other = { name: 'other', image: 'other' };
    const kindOf = (...containers: object[]) =>
      detectApp({ spec: { containers } }).kind;
    expect(kindOf(nginx, other)).toBe('web');
    expect(kindOf(other, nginx)).toBe('other');
  });

  it.each([
    [{ containerPort: 443 }, 'https'],
    [{ containerPort: 8443 }, 'https'],
    [{ containerPort: 9443, name: 'https' }, 'https'],
    [{ containerPort: 8443, name: 'http' }, 'http'],
    [{ containerPort: 8080 }, 'http'],
  ])('queries nginx at %j over %s', (port, scheme) => {
    const app = detectApp(container({ image: 'nginx', ports: [port] }));
    expect(app.endpoint).toMatchObject({ scheme, port: port.containerPort });
    expect(settingsOf(app)[`${scheme}-port`]).toBe(
      `${port.containerPort} (ports)`,
    );
  });

  it.each([
    ['nginx', {}, '80 (image)', '/usr/share/nginx/html'],
    ['nginx:1.27@sha256:0', {}, '80 (image)', '/usr/share/nginx/html'],
    [
      'registry.example:5000/lib/nginx:1',
      {
        ports: [
          { containerPort: 9113, name: 'metrics' },
          { containerPort: 8088, name: 'web' },
        ],
      },
      '8088 (ports)',
      '/usr/share/nginx/html',
    ],
    [
      'nginxinc/nginx-unprivileged:1',
      {},
      '8080 (image)',
      '/usr/share/nginx/html',
    ],
    ['docker.io/bitnami/nginx:1', {}, '8080 (image)', '/app'],
  ])('recognises %s as a web server', (image, fields, port, directory) => {
    const app = detectApp(container({ image, ...fields }));
    expect(app.kind).toBe('web');
    expect(settingsOf(app)['http-port']).toBe(port);
    expect(app.data?.path).toBe(directory);
  });

  it('recognises nginx by its command, without guessing a directory', () => {
    const app = detectApp(
      container({
        image: 'app',
        command: ['sh', '-c', 'prepare && exec nginx -g "daemon off;"'],
      }),
    );
    expect(app.kind).toBe('web');
    expect(app.data).toBeUndefined();
  });

  it('ignores comments in a start script', () => {
    const script = `# Don't run: consul agent -data-dir=/old
      exec consul agent -server -data-dir=/data#1 # -data-dir=/other`;
    const app = detectApp(
      container({ image: 'consul', command: ['sh', '-c', script] }),
    );
    expect(app).toMatchObject({ kind: 'consul', data: { path: '/data#1' } });
  });

  it('handles arbitrary input', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.anything(),
          fc.array(fc.string()).map(args =>
            container({
              image: 'consul',
              args: ['agent', '-server', ...args],
            }),
          ),
          fc.string().map(script =>
            container({
              command: ['sh', '-c', `consul agent -server ${script}`],
            }),
          ),
        ),
        template => {
          expect(['consul', 'web', 'other']).toContain(
            detectApp(template).kind,
          );
        },
      ),
    );
  });
});
