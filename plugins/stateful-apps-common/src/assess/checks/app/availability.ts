import { AppVerdict, ResourceName } from '../../../model';
import { evidence } from '../check';
import { AppCase } from './AppCheck';
import { AppCheck } from '../../appChecks/AppCheck';

/** What keeps a healthy pod from being a healthy identity: its claims, if it has any, and its node. */
function restsOn({ context, identities }: AppCase): ResourceName[] {
  const hasClaims = identities.some(({ view }) =>
    view.volumes.some(volume => volume.claim),
  );
  const hasPods = context.slots.some(slot => slot.pod);
  return [
    ...(hasClaims ? (['persistentvolumeclaims'] as const) : []),
    ...(hasPods ? (['nodes'] as const) : []),
  ];
}

/** A container that looks like Consul may be a server without a quorum. */
function checkCandidate({ context }: AppCase): AppVerdict | undefined {
  const { set, inputs, slots } = context;
  const container = set.app.candidate?.endpoint?.container;
  if (!container || inputs.probingOff || inputs.probes.size > 0)
    return undefined;
  const running = slots.find(({ pod }) => pod?.owner && pod.podIP);
  if (!running) return undefined;
  return {
    state: 'unknown',
    reason: 'StillLoading',
    sentence: `Not known yet: container ${container} looks like Consul and has not been queried.`,
    evidence: [
      evidence(`Pod/${running.name}`, 'GET /v1/agent/self', 'pending'),
    ],
  };
}

/**
 * A resource whose first list has not ended may hold what makes the app
 * unhealthy. One that cannot be read at all is another matter: it will not come,
 * and the view names it among what is not live.
 *
 * @internal
 */
export const checkLoaded: AppCheck = {
  modes: ['StillLoading'],
  check(item) {
    const { freshness } = item.context;
    const loading = restsOn(item).filter(
      resource => (freshness.get(resource)?.state ?? 'loading') === 'loading',
    );
    if (loading.length === 0) return checkCandidate(item);
    return {
      state: 'unknown',
      reason: 'StillLoading',
      sentence: `Not known yet: ${loading.join(' and ')} are still being read.`,
      evidence: loading.map(resource =>
        evidence(resource, 'watch', 'loading', freshness.get(resource)?.since),
      ),
    };
  },
};
