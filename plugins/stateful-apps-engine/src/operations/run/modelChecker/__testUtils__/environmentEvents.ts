import { copyOf } from './copyOf';
import { bringBack, replacePod, restartContainer, write } from './events';
import { entriesOf } from './logs';
import { disruptive, evict, losses, returnAll, WorldEvent } from './losses';
import { Rules } from './Rules';
import { violate } from './violate';
import { World } from './World';

const LONG_BEFORE = '2026-11-22T14:00:00.000Z';

/**
 * Clients write to every reachable leader, which must have all writes that
 * other leaders accepted.
 */
function writeMore(world: World, rules: Rules) {
  const writers = write(world);
  const { since, isBeyond } = world.repair ?? {};
  if (!isBeyond) return;
  for (const { id, log } of writers) {
    const known = entriesOf(log);
    const missing = [...since!].filter(entry => !known.includes(entry));
    if (missing.length > 0) {
      const what = `${id} takes writes, and does not know of ${missing.join()}.`;
      violate(rules, 'I3', what);
    }
  }
}

/** Makes every timeout expire. */
function beLate(world: World) {
  const { run } = world.repair!;
  run.approvedAt = LONG_BEFORE;
  run.steps = run.steps.map(step => ({
    ...step,
    ...(step.startedAt && { startedAt: LONG_BEFORE }),
    ...(step.endedAt && { endedAt: LONG_BEFORE }),
  }));
}

/** Interference by users, and hosts that return. */
function disturbances({ repair, machines }: World): WorldEvent[] {
  const events: WorldEvent[] = [];
  if (machines.includes('cut')) {
    events.push(['the cut heals', next => bringBack(next, 'cut')]);
  }
  if (machines.includes('off')) {
    events.push(['machines start', next => bringBack(next, 'off')]);
  }
  if (repair?.run.state !== 'running') return events;
  // Deleting the only server with data after the recovery is not the repair's
  // fault.
  if (!repair.isBeyond) {
    events.push(
      ['somebody deletes consul-0', next => replacePod(next, 0)],
      ['consul-0 restarts', next => restartContainer(next, 0)],
    );
  }
  if (!repair.isBeyond && !repair.decision) {
    events.push([
      'a roll-out begins',
      next => {
        next.rollsOut = true;
      },
    ]);
  }
  return [
    ...events,
    [
      'somebody cancels',
      next => {
        next.repair!.run.isCancelled = true;
      },
    ],
    ['it takes too long', beLate],
  ];
}

/** What follows a loss: it ends, or it outlasts the timeouts. */
function sequels(world: World): WorldEvent[] {
  const { repair, pods, machines, isUnnoticed } = world;
  const { run, decision } = repair!;
  const events: WorldEvent[] = [['what is missing comes back', returnAll]];
  const isHeld = pods.some(
    ({ machine, isEnding }) => !isEnding && machines[machine] !== 'up',
  );
  if (isHeld && !isUnnoticed) {
    events.push(disruptive('the pods of lost nodes are deleted', evict));
  }
  // An executor that delays a decision this long has lost its lock.
  const isWaiting =
    run.state === 'running' &&
    !decision &&
    run.steps.some(({ startedAt, outcome }) => startedAt && !outcome);
  if (isWaiting) events.push(disruptive('it takes too long', beLate));
  return events;
}

function rollOut({ pods }: World): WorldEvent[] {
  const last = [...pods.keys()]
    .reverse()
    .find(ordinal => !pods[ordinal].uid.startsWith('pod-next'));
  if (last === undefined) return [];
  return [
    [
      `the controller replaces consul-${last}`,
      next => replacePod(next, last, false, `pod-next-${last}`),
    ],
  ];
}

/**
 * Every event outside the executor. At most one fault occurs during a repair.
 */
export function environmentEvents(world: World, rules: Rules): World[] {
  const { repair } = world;
  const events: WorldEvent[] = [];
  if ((repair?.since.length ?? 0) < 1 && world.acknowledged.length < 4) {
    events.push(['clients write', next => writeMore(next, rules)]);
  }
  if (!repair?.hadFault) {
    events.push(...disturbances(world).map(it => disruptive(...it)));
    const isRunning = repair?.run.state === 'running';
    if (isRunning && world.losesMore) events.push(...losses(world));
  }
  if (repair?.missing === 'now') events.push(...sequels(world));
  if (world.rollsOut && repair) events.push(...rollOut(world));
  return events.map(([what, change]) => {
    const next = copyOf(world, what);
    change(next);
    return next;
  });
}
