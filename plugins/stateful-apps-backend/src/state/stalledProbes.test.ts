import { THRESHOLDS } from '@stateful-apps/backstage-plugin-common';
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
      await stage.pass(THRESHOLDS.probeAge + 1_000);
      expect(await state()).toBe('unknown');
    } finally {
      await stage.stop();
    }
  });
});
