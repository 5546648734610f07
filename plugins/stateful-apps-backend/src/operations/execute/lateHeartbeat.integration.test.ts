import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { sleep } from '../../lib/clock';
import { RepairLock } from '../lock/RepairLock';

jest.setTimeout(60_000);

let rig;
beforeAll(async () => {
  rig = await RepairHarness.open(quorumLostInputs());
});
afterAll(() => rig.close());

it('logs no lost lock if a heartbeat follows the end of the run', async () => {
  const recordEnd = jest
    .spyOn(RepairLock.prototype, 'recordEnd')
    .mockImplementation(function slowly() {
      return sleep(rig.clock, 60_000, this.signal);
    });
  const id = await rig.approve([{ type: 'await', until: 'leader' }]);
  const backend = rig.start();
  await rig.until(() => recordEnd.mock.contexts[0]?.signal.aborted);
  await rig.stop(backend);
  expect((await rig.ended(id)).state).toBe('done');
  expect(backend.logger.warn).not.toHaveBeenCalled();
});
