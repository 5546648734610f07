import { leaveFailureReasons } from '../assess/consul/leave';
import { dataSurvival } from '../assess/dataSurvival';
import { IdentityView, StatefulSetFacts } from '../model';

/** A boolean that may be unknown. @internal */
export type Tristate = 'yes' | 'no' | 'unknown';

/**
 * Whether each new web pod gets its pages from the image or an init container.
 */
function areRecreated(
  { app, initVolumes }: StatefulSetFacts,
  view: IdentityView,
) {
  const holding = view.volumes.find(volume => volume.holdsData);
  return (
    app.kind === 'web' &&
    holding !== undefined &&
    (holding.source === 'container' ||
      initVolumes?.includes(holding.name) === true)
  );
}

/**
 * Whether a replica's next pod has the current pod's data.
 *
 * @param loses - only the pod, or its node too.
 *
 * @internal
 */
export function keepsData(
  set: StatefulSetFacts,
  view: IdentityView,
  loses: 'pod' | 'node',
): Tristate {
  if (areRecreated(set, view)) return 'yes';
  const survival = dataSurvival([view]);
  switch (survival) {
    case 'survives-pod':
    case 'not-data':
      return 'yes';
    case 'dies-with-node':
      return loses === 'pod' ? 'yes' : 'no';
    case 'dies-with-pod':
    case 'dies-with-container':
      return 'no';
    default: {
      // A PVC survives the pod even if its details cannot be read.
      const hasClaims = view.volumes.every(
        ({ source, claim }) =>
          source === 'persistentVolumeClaim' && claim?.phase !== 'Lost',
      );
      return hasClaims && loses === 'pod' ? 'yes' : 'unknown';
    }
  }
}

/** Seconds within which a leaving server is removed from Raft. */
const OUT_OF_RAFT = 5;

/**
 * Whether a Consul server leaves the cluster when its pod is deleted.
 *
 * @internal
 */
export function leavesGracefully(set: StatefulSetFacts): Tristate {
  const { app, terminationGracePeriodSeconds } = set;
  const { consul, endpoint } = app;
  if (!consul) return 'unknown';
  const { preStop, acl, unread } = consul;
  if (terminationGracePeriodSeconds <= OUT_OF_RAFT) return 'no';
  if (consul.leavesOnTerminate) return 'yes';
  // Configuration that is not read may set leave_on_terminate.
  const otherwise = unread.length > 0 ? 'unknown' : 'no';
  if (!preStop || leaveFailureReasons(set).length > 0) return otherwise;
  const needsToken = acl !== false && preStop.token !== 'yes';
  const needsAddress =
    endpoint?.scheme === 'https' && preStop.httpsAddress !== 'yes';
  return needsToken || needsAddress ? 'unknown' : 'yes';
}
