import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { consulRequest, nginxRequest } from '../__testUtils__/createRequests';
import { startCreationService } from '../__testUtils__/startCreationService';

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

describe('creating apps among existing objects', () => {
  let creator: Awaited<ReturnType<typeof startCreationService>>;

  beforeEach(async () => {
    creator = await startCreationService();
  });

  afterEach(() => creator.stop());

  it('writes nothing if a foreign object has the name', async () => {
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

  it('does not adopt foreign pods that have its label', async () => {
    // A pod of a Deployment.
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

  it('checks ownership again just before each write', async () => {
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
    expect(body.failure.message).toMatch(/does not belong to the app web/);
    expect(
      creator.cluster.find('statefulsets', 'web', 'course'),
    ).toBeUndefined();
  });

  it('does not adopt an object that is created concurrently', async () => {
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
    expect(body.failure.message).toMatch(
      /web-client does not belong to the app web/,
    );
    expect(
      creator.cluster.find('services', 'web-client', 'course').spec,
    ).toBeUndefined();
  });

  it('continues with objects that the same request created in another replica', async () => {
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

  it('refuses to replace servers that are not known to be healthy, and writes nothing', async () => {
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

  it('detects field ownership conflicts before it writes', async () => {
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

  it('does not update an object that has taken the name of the one it read', async () => {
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
