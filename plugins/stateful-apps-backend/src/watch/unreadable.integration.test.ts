import { projectObject } from '@stateful-apps/backstage-plugin-common/internal';
import { pod } from '../gateway/__testUtils__/objects';
import { WatchHarness } from './__testUtils__/WatchHarness';

jest.setTimeout(60_000);

describe('objects that cannot be read', () => {
  let rig: WatchHarness;

  beforeAll(async () => {
    rig = await WatchHarness.start();
  });
  afterAll(() => rig.stop());

  it('are dropped and named until they are readable again', async () => {
    let odd = false;
    rig.api.put('pods', pod('web', 0));
    rig.api.put('pods', pod('web', 1));
    await rig.watchLive({
      project: (resource, raw) => {
        if (odd && JSON.stringify(raw).includes('web-0')) return undefined;
        return projectObject(resource, raw);
      },
    });
    await rig.hasPods('web-0-uid', 'web-1-uid');
    odd = true;
    rig.api.put('pods', pod('web', 0));
    await rig.hasPods('web-1-uid');
    await rig.becomes('pods', 'partial');
    expect(rig.freshness('pods').message).toMatch(
      'kubectl get pods web-0 -n course -o yaml',
    );
    odd = false;
    rig.api.put('pods', pod('web', 0));
    await rig.hasPods('web-0-uid', 'web-1-uid');
    await rig.becomes('pods', 'live');
    expect(rig.freshness('pods').unreadable).toBeUndefined();

    odd = true;
    rig.api.put('pods', pod('web', 0));
    await rig.becomes('pods', 'partial');
    rig.api.remove('pods', pod('web', 0));
    await rig.becomes('pods', 'live');
  });
});
