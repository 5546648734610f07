import recorded from './recorded.json';
import { Recording } from './Recording';

/** Recordings from a real cluster, by scenario name. */
export const RECORDED: ReadonlyMap<string, Recording> = new Map(
  // The JSON's inferred type depends on its contents, and may name tracks that
  // only some recordings have.
  (recorded as unknown[] as Recording[]).map(recording => [
    recording.scenario,
    recording,
  ]),
);
