import { LiveState } from '../hooks/live/LiveState';

/** Live data are proven anew every ten seconds, and the backend has five more to notice that they are not. */
const OLD_MS = 20_000;

/** Whether the connection lives and what comes through it is old all the same. */
export function isStale(state: LiveState<unknown>, now: number): boolean {
  return state.status === 'live' && now - state.provenAt > OLD_MS;
}
