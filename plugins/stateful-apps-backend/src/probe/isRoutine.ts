import { ConsulProbe } from '@stateful-apps/backstage-plugin-common/internal';
import { THRESHOLDS } from '@stateful-apps/engine/status';
import { isDeepStrictEqual } from 'node:util';
import { isShort, Probe } from './probeTargets';

/**
 * Whether a probe shows only that a follower still hears its leader, which
 * cannot change a status. The leader's probe shows how far a follower lags.
 */
export function isRoutine(probe: Probe, previous: Probe | undefined): boolean {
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
    lastLogIndex >= (previous.raft?.lastLogIndex ?? Infinity) &&
    isDeepStrictEqual(withoutProgress(probe), withoutProgress(previous))
  );
}

/** A short probe has already compared the Raft state, term and peers. */
function withoutProgress({ at, fullAt, raft, ...rest }: ConsulProbe): object {
  return rest;
}
