import { RepairRun } from '../../../../common';
import { Repair, World } from './World';

const known = new Map<string, number>();
const numbers = new WeakMap<object, number>();

/** Interns read-only values, which are long and rarely differ. */
function numberOf(value: object | undefined): number {
  if (!value) return -1;
  const before = numbers.get(value);
  if (before !== undefined) return before;
  const text = JSON.stringify(value);
  const number = known.get(text) ?? known.size;
  known.set(text, number);
  numbers.set(value, number);
  return number;
}

/** Includes only the timestamps that affect the next step's timeout. */
function ofRun({ plan, steps, state, isCancelled, approvedAt }: RepairRun) {
  const next = steps.findIndex(({ outcome }) => outcome !== 'done');
  return [
    numberOf(plan),
    ...steps.map(({ startedAt, outcome }) => [!!startedAt, outcome]),
    steps[next]?.startedAt,
    steps[next - 1]?.endedAt ?? approvedAt,
    state,
    isCancelled,
  ];
}

function ofRepair({ run, saved, ...others }: Repair) {
  return [ofRun(run), numberOf(saved), Object.values(others)];
}

/** A key for the true state of the cluster. */
export function factsOf({
  trace,
  record,
  told,
  lossSeen,
  repair,
  replacements,
  servers,
  pods,
  ...rest
}: World): string {
  return JSON.stringify([
    servers.map(server => Object.values(server)),
    pods.map(pod => Object.values(pod)),
    numberOf(replacements),
    repair && ofRepair(repair),
    Object.values(rest),
  ]);
}

/**
 * A key for what the backend remembers. States with both keys equal have the
 * same successors.
 */
export function memoryOf({ record, told, lossSeen }: World): string {
  return `${numberOf(record)} ${told} ${lossSeen}`;
}
