import { RepairHarness } from '../__testUtils__/RepairHarness';

jest.setTimeout(60_000);

describe('the objects of volume operations', () => {
  let rig: RepairHarness;

  beforeAll(async () => {
    rig = await RepairHarness.start();
  });
  beforeEach(() => rig.reset());
  afterAll(() => rig.stop());

  const send = (method: string, path: string, body?: object) =>
    rig.stack.send(method, `${rig.root}/objects/${path}`, { body });
  const requests = () =>
    rig.upstream.seen.map(
      ({ method, url }) => `${method} ${url?.split('?')[0]}`,
    );
  const volumeOf = (namespace: string) => {
    rig.upstream.answer = (_, response) =>
      response.end(JSON.stringify({ spec: { claimRef: { namespace } } }));
  };
  const retain = {
    metadata: { resourceVersion: '1' },
    spec: { persistentVolumeReclaimPolicy: 'Retain' },
  };

  it('never deletes the pods with a StatefulSet', async () => {
    await send('DELETE', 'statefulsets/consul?uid=1');
    expect(JSON.parse(String(rig.upstream.bodies[0]))).toMatchObject({
      propagationPolicy: 'Orphan',
      preconditions: { uid: '1' },
    });
  });

  it("patches only the namespace's own PersistentVolumes", async () => {
    volumeOf('other');
    expect((await send('PATCH', 'persistentvolumes/pv', retain)).ok).toBe(
      false,
    );
    expect((await send('GET', 'persistentvolumes/pv')).ok).toBe(false);
    expect(requests().join()).not.toContain('PATCH');
    volumeOf('course');
    expect((await send('PATCH', 'persistentvolumes/pv', retain)).ok).toBe(true);
    expect(requests()).toContain('PATCH /api/v1/persistentvolumes/pv');
  });

  it.each(['backup', 'restore-test'])(
    'lets a patch of the %s schedule change nothing else',
    async kind => {
      const patch = (schedule: string, annotations = {}, more = {}) =>
        send('PATCH', 'statefulsets/web', {
          metadata: {
            uid: '1',
            annotations: {
              [`stateful-apps.io/${kind}-schedule`]: schedule,
              ...annotations,
            },
          },
          ...more,
        });
      for (const refused of [
        await patch('sometimes'),
        await patch('6h', { other: 'x' }),
        await patch('6h', {}, { spec: { replicas: 0 } }),
      ])
        expect(refused.status).toBe(400);
      expect(requests()).toEqual([]);
      expect((await patch('0 3 * * *')).ok).toBe(true);
    },
  );

  it('lets no volume change hands', async () => {
    volumeOf('course');
    const spec = { ...retain.spec, claimRef: { name: 'mine' } };
    const patched = await send('PATCH', 'persistentvolumes/pv', {
      ...retain,
      spec,
    });
    const created = await send('PUT', 'persistentvolumeclaims/mine', {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'mine', namespace: 'course' },
      spec: { accessModes: [], resources: {}, volumeName: 'pv' },
    });
    expect([patched.status, created.status]).toEqual([400, 400]);
    expect(requests()).toEqual([]);
  });
});
