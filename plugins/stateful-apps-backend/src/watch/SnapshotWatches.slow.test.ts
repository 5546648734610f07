import { eventually } from '../gateway/__testUtils__/gatewayUtils';
import { WatchHarness } from './__testUtils__/WatchHarness';

jest.setTimeout(60_000);

const set = {
  name: 'web',
  namespace: 'course',
  claimTemplates: [{ name: 'www' }],
  templateVolumes: [{ name: 'files', claimName: 'files-1' }],
};

let rig;
beforeAll(async () => {
  rig = await WatchHarness.start();
});
beforeEach(() => rig.reset());
afterAll(() => rig.stop());

const snapshots = () => rig.watcher.snapshots(set);

it("lists only the snapshots of the app's PVCs", async () => {
  for (const [namespace, name] of [
    ['course', 'www-web-0'],
    ['course', 'www-web-2-0'],
    ['lab', 'www-web-1'],
    ['course', 'files-1'],
    ['course', 'files-2'],
  ]) {
    rig.api.put('volumesnapshots', {
      metadata: { name, namespace, uid: name },
      spec: { source: { persistentVolumeClaimName: name } },
    });
  }
  await rig.watchLive();
  await eventually(() => snapshots()?.classes !== undefined, 'the classes');
  expect(snapshots().items.map(it => it.name)).toEqual([
    'www-web-0',
    'files-1',
  ]);
});

it.each([
  [404, 'no VolumeSnapshot CRDs'],
  [403, 'cannot list volumesnapshots'],
])(
  'reports a %d, and asks again only after ten minutes',
  async (status, sentence) => {
    rig.api.fault = ({ resource }) =>
      resource?.startsWith('volumesnapshot') && { status };
    await rig.watchLive();
    await eventually(() => snapshots() !== undefined, 'the refusal');
    expect(snapshots().unreadable).toContain(sentence);
    expect(rig.freshness('volumesnapshots')).toBeUndefined();
    rig.api.fault = undefined;
    await rig.clock.advance(599_000);
    expect(rig.watcher.counters('volumesnapshots').lists).toBe(1);
    await rig.clock.advance(1_000);
    await eventually(() => !snapshots().unreadable, 'the snapshots');
  },
);

it('knows the snapshots without permission for their contents, which it rarely requests', async () => {
  rig.api.fault = ({ resource }) =>
    resource === 'volumesnapshotcontents' && { status: 403 };
  await rig.watchLive();
  const contents = rig.watcher.counters('volumesnapshotcontents');
  expect(contents.lists).toBe(0);
  await eventually(() => snapshots() && contents.failures > 0, 'the refusal');
  expect(snapshots().unreadable).toBeUndefined();
  expect(rig.watcher.knowsContents('course')).toBe(false);
  await rig.clock.advance(599_000);
  expect(contents.lists).toBe(1);
});
