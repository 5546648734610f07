import { mockServices } from '@backstage/backend-test-utils';
import { OutageLog } from './OutageLog';

describe('OutageLog', () => {
  it('logs each outage and its end once', () => {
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
      'Timelines cannot be read from or saved to the database. Retrying automatically.',
      error,
    );
    expect(logger.info).toHaveBeenLastCalledWith(
      'Timelines are being saved again.',
    );
  });
});
