import { isAlike } from './applyMove';
import { serverIn } from './events';
import { entriesOf } from './logs';
import { Rules } from './Rules';
import { violate } from './violate';
import { World } from './World';

/**
 * Checks that these logs together have the best survivor's entries and all
 * later writes.
 */
function requireKept(
  { repair }: World,
  logs: ReadonlyArray<string | undefined>,
  rules: Rules,
) {
  const { best, since } = repair!;
  const kept = logs.map(log => entriesOf(log ?? '')).join('');
  const lost = [...(entriesOf(best) + since)].filter(it => !kept.includes(it));
  if (lost.length > 0) {
    violate(rules, 'I4', `A survivor had ${lost.join()}.`);
  }
}

/**
 * Checks a repair as soon as its last step is done. It cannot be blamed for
 * what happens to a server afterwards.
 */
export function checkDone(world: World, rules: Rules) {
  const { run } = world.repair!;
  if (run.steps.some(({ outcome }) => outcome !== 'done')) return;
  if (!isAlike(world)) violate(rules, 'G11', '');
  const leader = world.servers.find(
    ({ leads, machine }) => leads && world.machines[machine] === 'up',
  );
  requireKept(world, [leader?.log], rules);
  const log = entriesOf(leader?.log ?? '');
  const { atLeast, highest, isSurvivorStale } = run.plan.loss!;
  const isSaid =
    (isSurvivorStale && run.plan.survivors[0].isLogHidden) ||
    (highest?.lastTerm ?? 0) > run.plan.survivors[0].lastTerm ||
    [...world.told].filter(entry => !log.includes(entry)).length <= atLeast;
  if (!isSaid) violate(rules, 'I4', `It was told of ${atLeast}.`);
}

/** Checks a repair that has ended. */
export function checkEnd(world: World, rules: Rules) {
  const { run, isBeyond, missing, isDisturbed, hasRescue } = world.repair!;
  // A server without `peers.info` cannot be recovered.
  const isDeaf = world.servers.some(({ lacksInfo }) => lacksInfo);
  const mayStop = missing === 'before' && run.state === 'stopped';
  const mayFail = isDisturbed || isDeaf || missing === 'now' || mayStop;
  if (!mayFail && run.state !== 'done') {
    violate(rules, 'I5', `Nothing else went wrong, and it ended: ${run.why}`);
  }
  // Consul would read a leftover file at its next start, so the report must
  // mention it.
  const isStaged = world.pods.some(pod => serverIn(world, pod)?.staged);
  const isTold =
    run.state === 'needs-person' && run.why?.includes('raft/peers.json');
  if (isStaged && !isTold) {
    violate(rules, 'I5', `It left peers.json: ${run.why}`);
  }
  if (run.state === 'stopped') {
    if (isBeyond || world.holdsClients || hasRescue) {
      violate(rules, 'I5', `It stopped: ${run.why}`);
    }
  }
  // Outside interference can itself delete the last copy.
  if (run.state === 'needs-person' && !isDisturbed) {
    const left = world.pods.map(pod => serverIn(world, pod)?.log);
    requireKept(world, left, rules);
  }
}
