import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { consulRequest, nginxRequest } from '../__testUtils__/createRequests';
import { startCreationService } from '../__testUtils__/startCreationService';

// A backend starts in seconds on a machine that has other work.
jest.setTimeout(60_000);

describe('creating apps among objects that stand', () => {
  let creator: Awaited<ReturnType<typeof startCreationService>>;

  beforeEach(async () => {
    creator = await startCreationService();
  });

  afterEach(() => creator.stop());

  it('takes over nothing: whoever has the name keeps it, and nothing is written', async () => {
    creator.cluster.put('services', {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: {
        name: 'web-client',
        namespace: 'course',
        labels: { 'app.kubernetes.io/managed-by': 'Helm' },
      },
    });
    const { body } = await creator.create(nginxRequest());
    expect(body).toMatchObject({ outcome: 'refused', changes: [] });
    expect(body.preflight.findings).toContainEqual(
      expect.objectContaining({
        level: 'refusal',
        sentence: expect.stringMatching(/Service course\/web-client.*Helm/),
      }),
    );
    expect(creator.cluster.writes).toEqual([]);
  });

  it('takes in no pods of somebody else that carry its label', async () => {
    // As a Deployment makes it.
    creator.cluster.put('pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        name: 'web-5d4f8-x2k9p',
        namespace: 'course',
        labels: { app: 'web', 'pod-template-hash': '5d4f8' },
        ownerReferences: [
          {
            apiVersion: 'apps/v1',
            kind: 'ReplicaSet',
            name: 'web-5d4f8',
            uid: 'web-5d4f8',
            controller: true,
          },
        ],
      },
      status: { phase: 'Running' },
    });
    const { body } = await creator.preflight(nginxRequest());
    expect(body.findings).toContainEqual(
      expect.objectContaining({
        check: 'names',
        level: 'refusal',
        sentence: expect.stringMatching(/label app=web,.* web-5d4f8-x2k9p\.$/),
      }),
    );
    expect((await creator.preflight(consulRequest())).body.allowed).toBe(true);
  });

  it('looks again right before each write', async () => {
    creator.cluster.onWrite = async ({ resource, name }) => {
      if (resource !== 'services' || name !== 'web') return;
      creator.cluster.put('services', {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'web-client', namespace: 'course' },
      });
    };
    const { body } = await creator.create(nginxRequest());
    expect(body.outcome).toBe('failed');
    expect(body.failure.object).toMatchObject({ name: 'web-client' });
    expect(body.failure.message).toMatch(/not of the app web/);
    expect(
      creator.cluster.find('statefulsets', 'web', 'course'),
    ).toBeUndefined();
  });

  it('makes objects, and takes over none that somebody else makes at that moment', async () => {
    creator.cluster.onWrite = async ({ resource, name }) => {
      if (resource !== 'services' || name !== 'web-client') return;
      creator.cluster.put('services', {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name, namespace: 'course' },
      });
    };
    const { body } = await creator.create(nginxRequest());
    expect(body.outcome).toBe('failed');
    expect(body.failure.message).toMatch(/web-client is not of the app web/);
    expect(
      creator.cluster.find('services', 'web-client', 'course').spec,
    ).toBeUndefined();
  });

  it('goes on with what the same request to another replica has made', async () => {
    let other: Promise<any> | undefined;
    creator.cluster.onWrite = async ({ resource, name }) => {
      if (resource !== 'services' || name !== 'web-client' || other) return;
      other = Promise.resolve();
      const { labels } = creator.cluster.find(
        'services',
        'web',
        'course',
      ).metadata;
      creator.cluster.put('services', {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name, namespace: 'course', labels },
      });
    };
    const { body } = await creator.create(nginxRequest());
    expect(body.outcome).toBe('done');
    expect(body.changes).toContainEqual(
      expect.objectContaining({
        change: 'changed',
        object: expect.objectContaining({ name: 'web-client' }),
      }),
    );
  });

  it('refuses to replace servers that are not known to be whole, and writes nothing', async () => {
    await creator.create(consulRequest());
    creator.cluster.writes.length = 0;
    const newer = consulRequest({ image: 'hashicorp/consul:1.23' });
    const { body } = await creator.create(newer);
    expect(body).toMatchObject({ outcome: 'refused', changes: [] });
    expect(body.preflight.findings).toContainEqual(
      expect.objectContaining({ check: 'change', level: 'refusal' }),
    );
    expect(creator.cluster.writes.every(({ dryRun }) => dryRun)).toBe(true);
  });

  it('finds before it writes what somebody else owns', async () => {
    await creator.create(nginxRequest());
    creator.cluster.writes.length = 0;
    creator.cluster.onWrite = async ({ name }) => {
      if (name !== 'web-client') return;
      throw new GatewayError(
        'conflict',
        'Apply failed with 1 conflict: conflict with "kubectl": .spec.ports',
      );
    };
    const { body } = await creator.create(nginxRequest({ replicas: 3 }));
    expect(body.outcome).toBe('refused');
    expect(body.preflight.findings).toContainEqual(
      expect.objectContaining({
        level: 'refusal',
        sentence: expect.stringMatching(/web-client .*conflict with "kubectl"/),
      }),
    );
    expect(creator.cluster.writes.every(({ dryRun }) => dryRun)).toBe(true);
  });

  it('means the object that it looked at, and none that took its name', async () => {
    await creator.create(nginxRequest());
    creator.cluster.onWrite = async ({ resource, dryRun }) => {
      if (resource !== 'statefulsets' || dryRun) return;
      const { metadata } = creator.cluster.find(
        'statefulsets',
        'web',
        'course',
      );
      metadata.uid = 'another';
    };
    const { body } = await creator.create(nginxRequest({ replicas: 3 }));
    expect(body).toMatchObject({
      outcome: 'failed',
      failure: { object: { kind: 'StatefulSet', name: 'web' } },
    });
  });
});
