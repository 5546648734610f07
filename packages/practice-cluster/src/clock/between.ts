import { Random } from '../types';

/** A duration drawn evenly from `[low, high)`. */
export function between(random: Random, low: number, high: number): number {
  return low + random.next() * (high - low);
}
