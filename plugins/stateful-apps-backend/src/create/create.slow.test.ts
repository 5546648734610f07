import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { X509Certificate } from 'crypto';
import { consulRequest, nginxRequest } from '../__testUtils__/createRequests';
import { startCreationService } from '../__testUtils__/startCreationService';

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

describe('creating apps', () => {
  let creator: Awaited<ReturnType<typeof startCreationService>>;

  beforeEach(async () => {
    creator = await startCreationService();
  });

  afterEach(() => creator.stop());

  /** The decoded contents of a Secret. */
  function secret(name: string): Record<string, string> {
    const { data } = creator.cluster.find('secrets', name, 'course');
    return Object.fromEntries(
      Object.entries<string>(data).map(([key, value]) => [
        key,
        Buffer.from(value, 'base64').toString(),
      ]),
    );
  }

  function changes(body: any): string[] {
    return body.changes.map(
      ({ change, object }: any) => `${change} ${object.kind} ${object.name}`,
    );
  }

  it('writes a Consul cluster in order, the StatefulSet last', async () => {
    const { body } = await creator.create(consulRequest());
    expect(body.failure).toBeUndefined();
    expect(body).toMatchObject({ dryRun: false, outcome: 'done' });
    expect(body.notes).toEqual([]);
    expect(changes(body)).toEqual([
      'created Secret consul-gossip',
      'created Secret consul-ca',
      'created Secret consul-tls',
      'created Secret consul-acl',
      'created ServiceAccount consul',
      'created Role consul',
      'created RoleBinding consul',
      'created Service consul',
      'created Service consul-client',
      'created PodDisruptionBudget consul',
      'created StatefulSet consul',
    ]);
    expect(
      creator.cluster.find('statefulsets', 'consul', 'course').spec,
    ).toMatchObject({ replicas: 3, serviceName: 'consul' });
  });

  it('changes nothing on a repeated request, and keeps every key', async () => {
    await creator.create(consulRequest());
    const before = JSON.stringify([...creator.cluster.objects]);
    const { body } = await creator.create(consulRequest());
    expect(body.outcome).toBe('done');
    expect(new Set(body.changes.map((it: any) => it.change))).toEqual(
      new Set(['unchanged']),
    );
    expect(body.changes.flatMap((it: any) => it.diff)).toEqual([]);
    expect(JSON.stringify([...creator.cluster.objects])).toBe(before);
  });

  it('shows what changes, and writes only that', async () => {
    const html = {
      source: 'git' as const,
      repository: 'https://git.example/course/two-sites',
      image: 'alpine/git:latest',
    };
    await creator.create(nginxRequest({ html }));
    const { body } = await creator.create(nginxRequest({ html, replicas: 3 }));
    const [changed, ...others] = body.changes.filter(
      ({ change }: any) => change !== 'unchanged',
    );
    expect(others).toEqual([]);
    expect(changed.object).toMatchObject({ kind: 'StatefulSet', name: 'web' });
    expect(changed.diff).toEqual([
      ' spec:',
      '-  replicas: 2',
      '+  replicas: 3',
    ]);
  });

  it('generates keys in the format that Consul accepts', async () => {
    await creator.create(consulRequest());
    const { encrypt } = JSON.parse(secret('consul-gossip')['gossip.json']);
    expect(Buffer.from(encrypt, 'base64')).toHaveLength(32);
    const { token, 'acl.json': acl } = secret('consul-acl');
    expect(token).toMatch(/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/);
    expect(JSON.parse(acl)).toEqual({
      acl: { tokens: { initial_management: token, agent: token } },
    });
    const tls = secret('consul-tls');
    expect(tls['ca.crt']).toBe(secret('consul-ca')['tls.crt']);
    const certificate = new X509Certificate(tls['tls.crt']);
    expect(certificate.checkHost('server.dc1.consul')).toBeDefined();
    expect(certificate.checkHost('consul-client.course.svc')).toBeDefined();
    expect(certificate.checkIP('127.0.0.1')).toBeDefined();
    expect(
      certificate.verify(new X509Certificate(tls['ca.crt']).publicKey),
    ).toBe(true);
  });

  it('never reveals a secret', async () => {
    const answers = [
      await creator.create(consulRequest(), true),
      await creator.create(consulRequest()),
      await creator.create(consulRequest()),
      await creator.remove('consul', {
        deleteClaims: false,
        deleteData: true,
        deleteSecrets: false,
      }),
    ];
    const told = JSON.stringify([answers.map(it => it.body), creator.audited]);
    const values = [...creator.cluster.objects.values()]
      .filter(({ kind }) => kind === 'Secret')
      .flatMap(({ metadata, data }) =>
        Object.values<string>(data).flatMap(value => [
          value,
          ...Object.values(secret(metadata.name)),
        ]),
      );
    const { encrypt } = JSON.parse(secret('consul-gossip')['gossip.json']);
    expect(values.length).toBeGreaterThan(8);
    for (const value of [...values, encrypt]) {
      expect(told).not.toContain(value);
      expect(told).not.toContain(JSON.stringify(value).slice(1, -1));
    }
  });

  it('writes nothing in a dry run, and shows the same differences', async () => {
    const tried = await creator.create(nginxRequest(), true);
    expect(creator.cluster.writes.every(({ dryRun }) => dryRun)).toBe(true);
    expect(
      creator.cluster.find('statefulsets', 'web', 'course'),
    ).toBeUndefined();
    const done = await creator.create(nginxRequest());
    expect(tried.body).toEqual({ ...done.body, dryRun: true });
    expect(tried.body.changes.at(-1).diff).toContain('+  replicas: 2');
  });

  it('creates an allowed namespace, and reports that its objects cannot be dry-run', async () => {
    const request = nginxRequest();
    const inLab = { ...request, ref: { ...request.ref, namespace: 'lab' } };
    const tried = await creator.create(inLab, true);
    expect(tried.body.outcome).toBe('done');
    expect(tried.body.notes.join()).toMatch(/Namespace lab does not exist yet/);
    expect(changes(tried.body)[0]).toBe('created Namespace lab');
    expect(tried.body.changes.at(-1).diff).toContain('+  replicas: 2');
    expect(creator.cluster.find('namespaces', 'lab')).toBeUndefined();
    const done = await creator.create(inLab);
    expect(done.body).toMatchObject({ outcome: 'done', notes: [] });
    expect(creator.cluster.find('statefulsets', 'web', 'lab')).toBeDefined();
  });

  it('shows the same differences, including Secrets, if the namespace does not exist yet', async () => {
    const request = consulRequest();
    const inLab = { ...request, ref: { ...request.ref, namespace: 'lab' } };
    const tried = await creator.create(inLab, true);
    const done = await creator.create(inLab);
    expect(done.body.outcome).toBe('done');
    expect(tried.body.changes).toEqual(done.body.changes);
    expect(tried.body.changes[1]).toMatchObject({
      object: { kind: 'Secret', name: 'consul-gossip' },
      diff: expect.arrayContaining(['+  gossip.json: <set>']),
    });
  });

  it('reports what remains and how to continue after a refused write', async () => {
    creator.cluster.onWrite = async ({ resource }) => {
      if (resource === 'statefulsets') {
        throw new GatewayError(
          'conflict',
          'Apply failed with 1 conflict: conflict with "kubectl": .spec.replicas',
        );
      }
    };
    const { body } = await creator.create(nginxRequest());
    expect(body.outcome).toBe('failed');
    expect(changes(body)).toContain('created Service web');
    expect(body.failure).toMatchObject({
      object: { kind: 'StatefulSet', namespace: 'course', name: 'web' },
      message: expect.stringContaining('conflict with "kubectl"'),
      next: expect.stringMatching(
        /not forced.*Repeat the request.*delete the app/,
      ),
    });
    creator.cluster.onWrite = async () => {};
    const again = await creator.create(nginxRequest());
    expect(again.body.outcome).toBe('done');
    expect(changes(again.body)).toContain('unchanged Service web');
    expect(changes(again.body).at(-1)).toBe('created StatefulSet web');
  });

  it('allows one writer per app at a time', async () => {
    let go = () => {};
    const held = new Promise<void>(resolve => {
      creator.cluster.onWrite = () =>
        new Promise(release => {
          go = release;
          resolve();
        });
    });
    const first = creator.create(nginxRequest());
    await held;
    const second = await creator.create(nginxRequest());
    expect(second.status).toBe(409);
    expect(second.body.error.message).toMatch(
      /Another request is creating .* course\/web on one/,
    );
    creator.cluster.onWrite = async () => {};
    go();
    expect((await first).body.outcome).toBe('done');
  });

  it('stops before the next write when the caller disconnects', async () => {
    const asking = new AbortController();
    const requests = channel('http.server.request.start');
    let closed: Promise<unknown>;
    const onRequest = ({ response }: any) => {
      closed = once(response, 'close');
      requests.unsubscribe(onRequest);
    };
    requests.subscribe(onRequest);
    creator.cluster.onWrite = async ({ resource }) => {
      if (resource === 'services') {
        asking.abort();
        await closed;
      }
    };
    const answer = fetch(`${creator.plugin.url}/create`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(nginxRequest()),
      signal: asking.signal,
    });
    await expect(answer).rejects.toThrow(/abort/);
    while (creator.audited.length === 0) {
      await new Promise(go => setTimeout(go, 10));
    }
    expect(creator.audited).toMatchObject([
      {
        outcome: 'fail',
        error: expect.stringMatching(/The request was cancelled/),
        result: {
          changes: [
            'created ConfigMap course/web-html',
            'created Service course/web',
          ],
        },
      },
    ]);
    expect(
      creator.cluster.find('statefulsets', 'web', 'course'),
    ).toBeUndefined();
    creator.cluster.onWrite = async () => {};
    expect((await creator.create(nginxRequest())).body.outcome).toBe('done');
  });

  it('reports all problems at once, before anything is written', async () => {
    creator.cluster.denied.add('patch statefulsets');
    const { body } = await creator.preflight(
      consulRequest({
        servers: 5,
        antiAffinity: {
          type: 'required',
          topologyKey: 'kubernetes.io/hostname',
        },
        persistence: {
          type: 'claim',
          size: '1Gi',
          accessMode: 'ReadWriteOnce',
        },
      }),
    );
    expect(body.allowed).toBe(false);
    const refused = body.findings
      .filter(({ level }: any) => level === 'refusal')
      .map(({ check }: any) => check);
    expect(refused).toEqual(['rights', 'nodes', 'storage']);
    expect(creator.cluster.writes).toEqual([]);
  });

  it('reports a malformed image with the other problems, and writes nothing', async () => {
    const { body } = await creator.create(
      consulRequest({
        image: 'Not An Image',
        persistence: {
          type: 'claim',
          storageClass: 'nowhere',
          size: '1Gi',
          accessMode: 'ReadWriteOnce',
        },
      }),
    );
    expect(body).toMatchObject({ outcome: 'refused', changes: [] });
    const refusals = body.preflight.findings.filter(
      ({ level }: any) => level === 'refusal',
    );
    expect(refusals).toMatchObject([
      {
        sentence: expect.stringMatching(
          /"Not An Image" is not a valid image reference/,
        ),
      },
      { sentence: expect.stringMatching(/no StorageClass nowhere/) },
    ]);
    expect(creator.cluster.writes).toEqual([]);
  });

  it.each(['unreachable', 'untrusted', 'unreadable'] as const)(
    'refuses an unreachable cluster and gives the reason (%s)',
    async reason => {
      creator.cluster.getObject = async () => {
        throw new GatewayError(reason, 'Set its caData.');
      };
      const { body } = await creator.preflight(nginxRequest());
      expect(body.allowed).toBe(false);
      expect(body.findings[0]).toMatchObject({
        check: 'cluster',
        level: 'refusal',
        sentence: 'Cannot write to cluster one: Set its caData.',
      });
    },
  );

  it('sends no requests to clusters and namespaces in which creation is disabled', async () => {
    for (const ref of [
      { cluster: 'two', namespace: 'course', name: 'web' },
      { cluster: 'one', namespace: 'kube-system', name: 'web' },
    ]) {
      const { body } = await creator.create({ ...nginxRequest(), ref });
      expect(body.outcome).toBe('refused');
    }
    expect(creator.cluster.writes).toEqual([]);
  });
});
