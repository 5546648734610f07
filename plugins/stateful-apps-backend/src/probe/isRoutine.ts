import { ConsulProbe } from '@stateful-apps/backstage-plugin-common/internal';
import { THRESHOLDS } from '@stateful-apps/engine/status';
import { isDeepStrictEqual } from 'node:util';
import { isShort, Probe } from './probeTargets';

/**
 * Whether a probe shows only that a follower keeps up with its leader, which
 * cannot change a status.
 *
 * @param earlier - The app's probes before this one, by pod UID.
 */
export function isRoutine(
  probe: Probe,
  earlier: ReadonlyMap<string, Probe>,
): boolean {
  const previous = earlier.get(probe.podUid);
  if (probe.kind !== 'consul' || previous?.kind !== 'consul') return false;
  const {
    state,
    lastContactMs = Infinity,
    lastLogIndex = 0,
  } = probe.raft ?? {};
  return (
    isShort(probe) &&
    state === 'Follower' &&
    lastContactMs <= THRESHOLDS.leaderContact &&
    [...earlier.values()].flatMap(indexesIn).every(it => it <= lastLogIndex) &&
    isDeepStrictEqual(withoutProgress(probe), withoutProgress(previous))
  );
}

function indexesIn(probe: Probe): number[] {
  if (probe.kind !== 'consul') return [];
  const confirmed = probe.confirmed?.servers.map(it => it.lastIndex ?? 0) ?? [];
  return [probe.raft?.lastLogIndex ?? 0, ...confirmed];
}

/** A short probe has already compared the Raft state, term and peers. */
function withoutProgress({ at, fullAt, raft, ...rest }: ConsulProbe): object {
  return rest;
}
