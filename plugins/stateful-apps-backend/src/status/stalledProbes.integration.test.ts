import { THRESHOLDS } from '@stateful-apps/engine/status';
import { PracticeDriver } from '../__testUtils__/PracticeDriver';
import { PracticeGateway } from '../__testUtils__/PracticeGateway';

jest.setTimeout(60_000);

describe('an app whose probes stall', () => {
  afterEach(() => jest.restoreAllMocks());

  it('is no longer healthy once its last probes have expired', async () => {
    const stage = await PracticeDriver.start(1, 'claim');
    const state = async () => (await stage.get('')).body.verdict.state;
    try {
      await stage.pass(60_000);
      expect(await state()).toBe('healthy');
      jest
        .spyOn(PracticeGateway.prototype, 'askMember')
        .mockReturnValue(new Promise(() => {}));
      await stage.pass(30_000);
      // A reassessment in between must not postpone the expiry.
      const { name } = (await stage.view())!.ref;
      stage.world.store.update('statefulsets', 'course', name, set => {
        set.metadata.labels = { ...set.metadata.labels, touched: 'yes' };
      });
      await stage.pass(THRESHOLDS.probeAge - 29_000);
      expect(await state()).toBe('unknown');
    } finally {
      await stage.stop();
    }
  });
});
