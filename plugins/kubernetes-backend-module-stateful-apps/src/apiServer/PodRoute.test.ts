import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { PodRoute } from './PodRoute';

// Jest's fake timers do not reach this module.
jest.mock('node:timers/promises', () => ({
  setTimeout: (ms, value) =>
    new Promise(resolve => setTimeout(resolve, ms, value)),
}));

type Behaviour = 'answers' | 'drops' | 'refuses' | 'forbidden';

describe('PodRoute', () => {
  let network: Record<string, Behaviour>;
  let sent: string[];
  let pinged: string[];
  let route: PodRoute;

  function reach(transport: string, signal: AbortSignal): Promise<string> {
    const behaviour = network[transport];
    return new Promise((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason));
      if (behaviour === 'answers') resolve(transport);
      if (behaviour === 'refuses')
        reject(new GatewayError('unreachable', 'connection refused'));
      if (behaviour === 'forbidden') reject(new GatewayError('forbidden', ''));
    });
  }

  const ping = (transport: string, signal: AbortSignal) => {
    pinged.push(transport);
    return reach(transport, signal);
  };

  /** One probe with a deadline of 3 s: its outcome and how long it took. */
  async function probe(isRefusalFinal = false): Promise<[string, number]> {
    const deadline = new AbortController();
    setTimeout(() => deadline.abort(new GatewayError('timeout', '')), 3_000);
    const start = Date.now();
    const result = route
      .read({
        send: (transport, signal) => {
          sent.push(transport);
          return reach(transport, signal);
        },
        ping,
        signal: deadline.signal,
        isProbe: true,
        isRefusalFinal,
      })
      .catch(error => error.reason)
      .then((outcome): [string, number] => [outcome, Date.now() - start]);
    await jest.advanceTimersByTimeAsync(3_000);
    return result;
  }

  beforeEach(() => {
    jest.useFakeTimers();
    network = { proxy: 'answers', 'port-forward': 'answers' };
    sent = [];
    pinged = [];
    route = new PodRoute('proxy', () => {});
  });
  afterEach(() => jest.useRealTimers());

  it('sends nothing extra while the proxy works', async () => {
    expect(await probe()).toEqual(['proxy', 0]);
    expect([sent, pinged]).toEqual([['proxy'], []]);
  });

  it.each<[Behaviour, number]>([
    ['drops', 1_500],
    ['refuses', 0],
  ])('switches within the first probe if the proxy %s', async (proxy, ms) => {
    network.proxy = proxy;
    expect(await probe()).toEqual(['port-forward', ms]);
    expect(await probe()).toEqual(['port-forward', 0]);
    expect(sent).toEqual(['proxy', 'port-forward', 'port-forward']);
  });

  it.each<[Behaviour, Behaviour, string, number]>([
    ['refuses', 'drops', 'unreachable', 0],
    ['refuses', 'refuses', 'unreachable', 0],
    ['drops', 'drops', 'timeout', 3_000],
    ['drops', 'refuses', 'timeout', 3_000],
  ])(
    'reports a dead member without delay: proxy %s, port-forward %s',
    async (proxy, forward, reason, ms) => {
      await probe();
      network = { proxy, 'port-forward': forward };
      expect(await probe()).toEqual([reason, ms]);
      expect(await probe()).toEqual([reason, ms]);
      expect(route.isForwardDenied).toBe(false);
      expect(sent).not.toContain('port-forward');
      expect(pinged).toEqual(['proxy', 'port-forward']);
    },
  );

  it('leaves port-forward if the proxy reports a final refusal', async () => {
    network.proxy = 'drops';
    expect(await probe(true)).toEqual(['port-forward', 1_500]);
    network.proxy = 'refuses';
    await jest.advanceTimersByTimeAsync(5 * 60_000);
    await probe(true);
    expect(await probe(true)).toEqual(['unreachable', 0]);
  });

  it('uses port-forward once RBAC allows it', async () => {
    network = { proxy: 'drops', 'port-forward': 'forbidden' };
    expect(await probe()).toEqual(['timeout', 3_000]);
    expect(route.isForwardDenied).toBe(true);
    network['port-forward'] = 'answers';
    await jest.advanceTimersByTimeAsync(10_000);
    expect(await probe()).toEqual(['port-forward', 1_500]);
    expect(route.isForwardDenied).toBe(false);
  });

  it('does not work around a proxy that RBAC denies', async () => {
    network.proxy = 'forbidden';
    expect(await probe()).toEqual(['forbidden', 0]);
    expect(pinged).toEqual([]);
  });

  it('returns to the proxy without delaying a probe', async () => {
    network.proxy = 'drops';
    await probe();
    network.proxy = 'answers';
    await jest.advanceTimersByTimeAsync(5 * 60_000);
    expect(await probe()).toEqual(['port-forward', 0]);
    expect(await probe()).toEqual(['proxy', 0]);
  });

  it('lets a slow request finish if the member answers pings', async () => {
    const send = jest.fn(
      (_, signal) =>
        new Promise(resolve =>
          setTimeout(() => resolve(signal.aborted), 60_000),
        ),
    );
    const { signal } = new AbortController();
    const wasAborted = route.read({ send, ping, signal });
    await jest.advanceTimersByTimeAsync(60_000);
    expect(await wasAborted).toBe(false);
    expect(send).toHaveBeenCalledTimes(1);
    expect(pinged).toEqual(['proxy']);
  });

  it('does not repeat a stream that broke after it began', async () => {
    network.proxy = 'refuses';
    const send = jest.fn(async (_, __, onResponse) => {
      onResponse();
      throw new GatewayError('unreachable', 'broke');
    });
    const { signal } = new AbortController();
    await expect(route.read({ send, ping, signal })).rejects.toThrow('broke');
    expect(send).toHaveBeenCalledTimes(1);
  });
});
