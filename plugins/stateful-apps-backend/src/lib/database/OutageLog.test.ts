import { mockServices } from '@backstage/backend-test-utils';
import { OutageLog } from './OutageLog';

describe('OutageLog', () => {
  it('tells each outage once, and its end', () => {
    const logger = mockServices.logger.mock();
    const outage = new OutageLog('Timelines', logger);
    const error = new Error('No database.');
    outage.succeeded();
    expect(logger.info).not.toHaveBeenCalled();
    for (const times of [1, 2]) {
      outage.failed(error);
      outage.failed(error);
      expect(logger.warn).toHaveBeenCalledTimes(times);
      outage.succeeded();
      outage.succeeded();
      expect(logger.info).toHaveBeenCalledTimes(times);
    }
    expect(logger.warn).toHaveBeenLastCalledWith(
      'Timelines cannot be read or kept; it is tried again by itself.',
      error,
    );
    expect(logger.info).toHaveBeenLastCalledWith('Timelines are kept again.');
  });
});
