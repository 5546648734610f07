import { LockLostError } from '../journal/RepairJournal';
import { LockCheckingGateway } from './LockCheckingGateway';

it.each(['run', 'load', 'createObject', 'patchObject', 'deleteObject'])(
  'does not call %s after the lock is lost',
  async method => {
    const inner = { [method]: jest.fn() };
    const confirm = jest.fn();
    const gateway = new LockCheckingGateway(inner, confirm);
    await gateway[method]();
    confirm.mockRejectedValue(new LockLostError('Lost.'));
    await expect(gateway[method]()).rejects.toThrow('Lost.');
    expect(inner[method]).toHaveBeenCalledTimes(1);
  },
);
