import { ClockPump } from './ClockPump';

const SECOND = 1_000;
const HOUR = 3_600 * SECOND;

describe('ClockPump', () => {
  let pump: ClockPump;
  let steps: number[];

  const start = (speed: number) => {
    pump = ClockPump.start({ advance: ms => steps.push(ms) }, speed);
  };
  const passed = () => steps.reduce((sum, ms) => sum + ms, 0);
  /** The host's clock jumps without running any timer. */
  const jump = (ms: number) => jest.setSystemTime(Date.now() + ms);

  beforeEach(() => {
    jest.useFakeTimers();
    steps = [];
  });
  afterEach(() => {
    pump.stop();
    jest.useRealTimers();
  });

  it('follows the clock of the machine, as many times as fast as asked', () => {
    start(20);
    jest.advanceTimersByTime(10 * SECOND);
    expect(passed()).toBe(200 * SECOND);
  });

  it('brings the cluster to now for who asks between two steps', () => {
    start(1);
    jest.advanceTimersByTime(10);
    pump.catchUp();
    expect(passed()).toBe(10);
  });

  it('makes up for a night in which the machine slept, in slices', () => {
    start(1);
    jump(8 * HOUR);
    jest.advanceTimersByTime(60 * SECOND);
    expect(passed()).toBe(8 * HOUR + 60 * SECOND);
    expect(Math.max(...steps)).toBe(60 * SECOND);
  });

  it('goes on when the clock of the machine is set back', () => {
    start(1);
    jest.advanceTimersByTime(SECOND);
    jump(-HOUR);
    pump.catchUp();
    jest.advanceTimersByTime(SECOND);
    expect(passed()).toBe(2 * SECOND);
    expect(Math.min(...steps)).toBeGreaterThan(0);
  });
});
