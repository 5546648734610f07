import {
  AppForecast,
  AppRef,
  NodeQuestion,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  ClaimFacts,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { forecast } from '@stateful-apps/engine/forecast';
import { systemClock } from '../lib/clock';
import { gatherInputs } from '../status/gatherInputs';
import { withWholeCluster } from '../status/withWholeCluster';
import { ClusterWatcher } from '../watch/types';

/**
 * Forecasts the PVCs of a deleted app as the leftovers of a StatefulSet without
 * replicas, so that the same rules apply. `undefined` if they are unaffected.
 */
export function forecastDeletedApp(
  { ref, claims }: { ref: AppRef; claims: ClaimFacts[] },
  watcher: ClusterWatcher,
  question: NodeQuestion,
): Omit<AppForecast, 'owners'> | undefined {
  const { store } = watcher;
  const { namespace, name } = ref;
  const id = stringifyAppRef(ref);
  const set = projectObject('statefulsets', {
    metadata: { namespace, name, uid: 'deleted' },
    spec: { replicas: 0, selector: {} },
  });
  const freshness = watcher.freshness({ namespace });
  // A StatefulSet that merely cannot be read must not count as deleted.
  const isListed = freshness.some(
    it => it.resource === 'statefulsets' && it.state === 'live',
  );
  if (!set || !isListed) return undefined;
  const inputs = gatherInputs(set, {
    ref,
    store,
    freshness,
    clock: systemClock,
    probes: new Map(),
    usageOf: () => [],
    memory: { history: [] },
    entityRefs: [],
  });
  const { outcome, impact, steps } = forecast(
    withWholeCluster({ ...inputs, formerClaims: claims }, store),
    question,
  );
  if (steps.length === 0) return undefined;
  return {
    id,
    state: 'unknown',
    isDeleted: true,
    outcome,
    impact,
    sentence: [
      ...steps.map(it => it.sentence),
      `The StatefulSet ${name} was deleted, so that may be the last copy.`,
    ].join(' '),
  };
}
