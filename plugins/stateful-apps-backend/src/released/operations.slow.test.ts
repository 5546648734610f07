import { expectDescribed } from '../__testUtils__/openApi';
import { DatabaseRepairJournal } from '../operations/journal/DatabaseRepairJournal';
import { startOnRecordedOperations } from './__testUtils__/operations';

jest.setTimeout(180_000);

describe.each([3, 4])('a backend on the operations of format %i', format => {
  let stage;
  let recording;

  beforeAll(async () => {
    ({ stage, recording } = await startOnRecordedOperations(format));
  });
  afterAll(() => stage.stop());

  const get = async (app, path) =>
    (await stage.api(path, undefined, { app })).body;

  describe.each(['probed', 'renewed', 'cancelled', 'running'])('%s', app => {
    it.each([
      ['/history', 'items'],
      ['/timeline', 'items'],
      ['/repairs', 'repairs'],
    ])('still lists what %s listed', async (path, field) => {
      // Today's servers have other node IDs, and the history follows them.
      const before = (recording.answers[app][path][field] ?? []).map(
        ({ nodeId: _, ...item }) => item,
      );
      const body = await get(
        app,
        path === '/timeline' ? `${path}?limit=200` : path,
      );
      expectDescribed(`/apps/{cluster}/{namespace}/{name}${path}`, 200, body);
      const now = body[field] ?? [];
      expect(now.slice(now.length - before.length)).toMatchObject(before);
    });
  });

  it('reads the runs of snapshot operations', async () => {
    const journal = new DatabaseRepairJournal(stage.knex);
    expect(recording.snapshotRuns).toHaveLength(2);
    for (const run of recording.snapshotRuns) {
      expect(await journal.find(run.ref, run.id)).toMatchObject(run);
    }
  });

  it('finishes the update that was running', async () => {
    const { state, why } = await stage.until(async () => {
      const run = await get('running', `/repairs/${recording.runIds.running}`);
      return run.endedAt && run;
    });
    // `why` comes along to explain a failure.
    expect({ state, why }).toEqual({ state: 'done', why });
    for (const ordinal of [0, 1, 2]) {
      const { spec } = stage.world.store.get(
        'pods',
        'course',
        `running-${ordinal}`,
      );
      expect(spec.containers[0].resources.limits.memory).toBe('1Gi');
    }
  });
});
