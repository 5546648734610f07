import { CLAIMS, MIDWAY, startMidway } from './__testUtils__/midway';

jest.setTimeout(300_000);

describe.each([
  ['0.5.0', 4],
  ['0.10.0', 7],
])('a run that %s stored midway', (_, format) => {
  let stage;

  afterEach(() => stage.stop());

  const get = (resource, name) =>
    stage.world.store.get(resource, 'course', name);
  const readKey = async () =>
    (await stage.ask('consul-1', '/v1/kv/before?raw')).text;

  async function finish(name: keyof typeof MIDWAY) {
    const started = await startMidway(name, format);
    stage = started.stage;
    const [stored] = started.recording.tables.repairs;
    expect(stored.state).toBe('running');
    const { app } = MIDWAY[name];
    const { state, why, steps } = await stage.until(async () => {
      const { body } = await stage.api(`/repairs/${stored.id}`, undefined, {
        app,
      });
      return body.endedAt && body;
    });
    // `why` comes along to explain a failure.
    expect({ state, why }).toEqual({ state: 'done', why });
    expect(steps.filter(it => it.outcome !== 'done')).toEqual([]);
    return steps.flatMap(it => it.notes);
  }

  it('finishes a rebuild whose servers are empty', async () => {
    await finish('rebuild');
    expect(await readKey()).toBe('kept');
    expect(get('pods', 'consul-0').metadata.labels).toMatchObject(
      get('services', 'consul').spec.selector,
    );
  });

  it('finishes a volume restore that has reserved its volumes', async () => {
    const notes = await finish('volume-restore');
    const [{ volume }] = notes.flatMap(it => it.incoming ?? []);
    const claims = stage.world.store
      .list(CLAIMS, 'course')
      .filter(it => it.metadata.name.startsWith('data-files-0'));
    expect(get(CLAIMS, 'data-files-0').spec.volumeName).toBe(volume);
    // The second PVC keeps the earlier data.
    expect(claims.map(it => it.status.phase)).toEqual(['Bound', 'Bound']);
  });

  it('finishes an upgrade that has replaced two of three servers', async () => {
    await finish('upgrade');
    expect(await readKey()).toBe('kept');
    for (const pod of ['consul-0', 'consul-1', 'consul-2']) {
      const [{ image }] = get('pods', pod).spec.containers;
      expect(image).toBe(MIDWAY.upgrade.request.image);
    }
    const { updateStrategy } = get('statefulsets', 'consul').spec;
    expect(updateStrategy.type).toBe('RollingUpdate');
  });
});
