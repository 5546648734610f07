import { loadFixture } from '@stateful-apps/engine/testUtils';
import { actionContext } from '../../__testUtils__/actionContext';
import { transferLeader } from './operator';

const refusal = stderr => ({ exitCode: 1, stdout: '', stderr });

describe('a leadership transfer', () => {
  let context;
  const transfer = () =>
    transferLeader(
      { server: { pod: 'consul-headless-0' }, toPod: 'consul-headless-1' },
      context,
    );

  beforeEach(() => {
    context = actionContext();
    Object.assign(context.watched, loadFixture('consul-healthy'));
  });

  it('waits until the leader can reach a replaced server', async () => {
    context.gateway.run.mockResolvedValueOnce(refusal('cannot find peer'));

    expect(await transfer()).toBe(
      'consul-headless-0 transferred leadership to consul-headless-1.',
    );
    expect(context.gateway.run).toHaveBeenCalledTimes(2);
  });

  it('fails if that server stays unreachable', async () => {
    context.gateway.run.mockResolvedValue(refusal('cannot find peer'));

    await expect(transfer()).rejects.toThrow('cannot find peer');
  });

  it('is not repeated after any other error', async () => {
    context.gateway.run.mockResolvedValueOnce(refusal('Permission denied'));

    await expect(transfer()).rejects.toThrow('Permission denied');
    expect(context.gateway.run).toHaveBeenCalledTimes(1);
  });
});
