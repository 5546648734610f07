import { pauseStreamsIfStalled } from './deadline';
import { pauseStreamsWhileVisible, StreamSlots } from './StreamSlots';

beforeEach(() => jest.useFakeTimers());
afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
  localStorage.clear();
});

it('shares the slots between windows, and frees those of a crashed window', () => {
  const take = () => new StreamSlots(2, true).take();
  const [release] = [take(), take()];
  jest.advanceTimersByTime(60_000);
  expect(take()).toBeUndefined();
  release();
  expect(take()).toBeDefined();
  jest.clearAllTimers();
  jest.advanceTimersByTime(120_000);
  expect(take()).toBeDefined();
});

it("gives no slot while a task's page is visible", () => {
  const take = () => new StreamSlots(4, true).take();
  const setHidden = isHidden => {
    jest.spyOn(document, 'hidden', 'get').mockReturnValue(isHidden);
    document.dispatchEvent(new Event('visibilitychange'));
  };
  const leave = pauseStreamsWhileVisible();
  jest.advanceTimersByTime(60_000);
  expect(take()).toBeUndefined();
  setHidden(true);
  jest.advanceTimersByTime(5_000);
  expect(take()).toBeDefined();
  setHidden(false);
  expect(take()).toBeUndefined();
  leave();
  expect(take()).toBeDefined();
});

it('closes an open stream when another window pauses the streams', () => {
  const close = jest.fn();
  const release = new StreamSlots(4, true).take(close);
  const store = (key, newValue) =>
    window.dispatchEvent(new StorageEvent('storage', { key, newValue }));
  store('stateful-apps.stream.1', '1');
  store('stateful-apps.stream.pause', null);
  expect(close).not.toHaveBeenCalled();
  store('stateful-apps.stream.pause', '1');
  release();
  store('stateful-apps.stream.pause', '2');
  expect(close).toHaveBeenCalledTimes(1);
});

it('frees the connections for a stalled request, and only for a while', async () => {
  const close = jest.fn();
  const slots = new StreamSlots(4, true);
  slots.take(close);
  await pauseStreamsIfStalled(Promise.resolve());
  jest.advanceTimersByTime(10_000);
  expect(close).not.toHaveBeenCalled();
  pauseStreamsIfStalled(new Promise(() => {}));
  jest.advanceTimersByTime(10_000);
  expect(close).toHaveBeenCalled();
  expect(slots.take()).toBeUndefined();
  jest.advanceTimersByTime(15_000);
  expect(slots.take()).toBeDefined();
});
