import { leaveFailureReason } from '../assess/consul/leave';
import { dataSurvival } from '../assess/dataSurvival';
import { IdentityView, StatefulSetFacts } from '../model';

/** What is known of something that is or is not so. @internal */
export type Tristate = 'yes' | 'no' | 'unknown';

/** Pages that a web server has anew with each pod: of its image, or made by an init container. */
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
 * Whether the next pod of an identity has the data that this one has.
 *
 * @param loses - the pod alone, or its machine too.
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
      // A claim that cannot be read outlives the pod all the same.
      const hasClaims = view.volumes.every(
        ({ source, claim }) =>
          source === 'persistentVolumeClaim' && claim?.phase !== 'Lost',
      );
      return hasClaims && loses === 'pod' ? 'yes' : 'unknown';
    }
  }
}

/** Within this time a leaving server is out of raft, in seconds. */
const OUT_OF_RAFT = 5;

/** Whether a Consul server leaves the others when its pod is deleted. @internal */
export function leavesGracefully(set: StatefulSetFacts): Tristate {
  const { app, terminationGracePeriodSeconds } = set;
  const { consul, endpoint } = app;
  if (!consul) return 'unknown';
  const { preStop, acl, unread } = consul;
  if (terminationGracePeriodSeconds <= OUT_OF_RAFT) return 'no';
  if (consul.leavesOnTerminate) return 'yes';
  // A configuration that is not read may say leave_on_terminate.
  const otherwise = unread.length > 0 ? 'unknown' : 'no';
  if (!preStop || leaveFailureReason(set).length > 0) return otherwise;
  const needsToken = acl !== false && preStop.token !== 'yes';
  const needsAddress =
    endpoint?.scheme === 'https' && preStop.httpsAddress !== 'yes';
  return needsToken || needsAddress ? 'unknown' : 'yes';
}
