import { StreamSlots } from './StreamSlots';

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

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
