import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { ApiServerHealthCheck } from './ApiServerHealthCheck';

describe('ApiServerHealthCheck', () => {
  const stop = new AbortController();
  let clock: ManualClock;
  let gateway: FakeGateway;
  let healthCheck: ApiServerHealthCheck;

  beforeEach(() => {
    clock = new ManualClock(0);
    gateway = new FakeGateway();
    healthCheck = new ApiServerHealthCheck(gateway, 'one', clock);
    healthCheck.run(stop.signal);
  });

  afterAll(() => stop.abort());

  it('checks after each 15 s of silence, and records the time of the request', async () => {
    await clock.advance(10_000);
    expect(gateway.requests).toBe(0);
    await clock.advance(30_000);
    expect(gateway.requests).toBe(2);
    expect(healthCheck.answeredAt).toBe(30_000);
  });

  it('sends nothing while watches show that the server responds', async () => {
    for (let second = 0; second < 120; second += 10) {
      await clock.advance(10_000);
      healthCheck.recordResponse();
    }
    expect(gateway.requests).toBe(0);
    expect(healthCheck.answeredAt).toBe(120_000);
    await clock.advance(15_000);
    expect(gateway.requests).toBe(1);
  });

  it('keeps checking if the wall clock is set back, and adjusts the reported time', async () => {
    await clock.advance(10_000);
    clock.setBack(3_600_000);
    await clock.advance(5_000);
    expect(gateway.requests).toBe(1);
    expect(healthCheck.answeredAt).toBe(15_000 - 3_600_000);
  });

  it('records nothing until the server responds again', async () => {
    await clock.advance(1_000);
    const list = gateway.list.bind(gateway);
    gateway.list = (_cluster, _resource, options) =>
      new Promise((_, reject) => {
        options?.signal?.addEventListener('abort', () =>
          reject(new GatewayError('timeout', 'No answer.')),
        );
      });
    await clock.advance(61_000);
    expect(healthCheck.answeredAt).toBe(0);
    gateway.list = list;
    await clock.advance(13_000);
    expect(healthCheck.answeredAt).toBe(75_000);
  });

  it.each([
    ['forbidden', 15_000],
    ['unreachable', 0],
    ['unauthorized', 0],
    ['gateway-missing', 0],
  ] as const)(
    'decides whether %s counts as a response',
    async (reason, answeredAt) => {
      await clock.advance(1_000);
      gateway.list = async () => {
        throw new GatewayError(reason, 'No.');
      };
      await clock.advance(15_000);
      expect(healthCheck.answeredAt).toBe(answeredAt);
    },
  );

  it('stops immediately, even during a request', async () => {
    const ending = new AbortController();
    const other = new ApiServerHealthCheck(gateway, 'one', clock);
    const running = other.run(ending.signal);
    ending.abort();
    await expect(running).resolves.toBeUndefined();
  });
});
