import { ManualClock } from '../__testUtils__/ManualClock';
import { SlicedQueue } from '../lib/SlicedQueue';
import { AssessmentScheduler } from './AssessmentScheduler';

const REF = { cluster: 'one', namespace: 'course', name: 'consul' };

describe('AssessmentScheduler', () => {
  let clock: ManualClock;
  let start: number;
  let runs: number[];
  let app: AssessmentScheduler;

  beforeEach(() => {
    clock = new ManualClock();
    start = clock.now();
    runs = [];
    app = new AssessmentScheduler({
      ref: REF,
      uid: 'uid',
      clock,
      queue: new SlicedQueue(clock),
      run: () => runs.push(clock.now() - start),
    });
  });

  it('runs at once, and not again within 200 ms', async () => {
    app.schedule();
    app.schedule();
    await clock.advance(0);
    expect(runs).toEqual([0]);
    await clock.advance(50);
    app.schedule();
    app.schedule();
    await clock.advance(1000);
    expect(runs).toEqual([0, 200]);
  });

  it('does not wait for a clock that is set back', async () => {
    app.schedule();
    await clock.advance(0);
    clock.setBack(3_600_000);
    app.schedule();
    await clock.advance(200);
    expect(runs).toHaveLength(2);
  });

  it('takes the earlier of two times', async () => {
    app.schedule(5000);
    app.schedule(1000);
    app.schedule(9000);
    await clock.advance(20_000);
    expect(runs).toEqual([1000]);
  });

  it('assesses a changed app before the apps of a fleet-wide refresh', async () => {
    let work = 0;
    const busy: ManualClock = Object.assign(Object.create(clock), {
      now: () => clock.now() + work,
      after: clock.after.bind(clock),
    });
    const queue = new SlicedQueue(busy);
    const order: number[] = [];
    const apps: AssessmentScheduler[] = Array.from(
      { length: 1000 },
      (_, index) =>
        new AssessmentScheduler({
          ref: REF,
          uid: `${index}`,
          clock,
          queue,
          run: () => {
            work += 1;
            order.push(index);
            if (index === 5) apps[999].schedule();
          },
        }),
    );
    for (const each of apps) each.scheduleWithOthers();
    await clock.advance(1000);
    // Only the rest of the current slice runs before the changed app.
    expect(order.indexOf(999)).toBeLessThan(25);
    expect(new Set(order).size).toBe(1000);
  });

  it('does nothing after its end', async () => {
    app.schedule();
    app.end();
    app.schedule();
    await clock.advance(1000);
    expect(runs).toEqual([]);
  });
});

describe('SlicedQueue', () => {
  it('yields to the event loop when tasks take long', async () => {
    const clock = new ManualClock();
    const queue = new SlicedQueue(clock);
    const order: string[] = [];
    let work = 0;
    const busy = Object.assign(Object.create(clock), {
      now: () => clock.now() + work,
      after: clock.after.bind(clock),
    });
    const slow = new SlicedQueue(busy);
    const addSlow = (task: number) =>
      slow.add(() => {
        work += 6;
        order.push(`task ${task}`);
      }, true);
    for (let task = 0; task < 4; task++) addSlow(task);
    queue.add(() => order.push('another'), true);
    await clock.advance(0);
    expect(order).toEqual(['task 0', 'task 1', 'another', 'task 2', 'task 3']);
  });
});
