import {
  asSentence,
  ClaimFacts,
  COPY_KEYS,
  copyExpiryOf,
  copyPodName,
  EventFacts,
  shellCommand,
  SnapshotCopyView,
  StatefulSetFacts,
} from '../../common';
import { AssessContext } from '../context';
import { lastSeen, missingClaimIn, newest, quoteDriver } from '../waits/events';
import { findClaimWait } from '../waits/findWait';

/** Kubernetes repeats a warning at least every five minutes while its cause lasts. */
const CURRENT_MS = 10 * 60_000;
const PROGRESS = ['Scheduled', 'SuccessfulAttachVolume', 'Started'];
/** Every copy waits for its PVCs, whose own events show a failure. */
const WAITS_FOR_CLAIMS =
  /ephemeral volume controller|unbound immediate|binding volumes/;
/** These follow the warning that has the cause. */
const RETRY = /^Back-off |^Error: \w+$/;
const NO_SLEEP = /sleep.*not found/;

export function enterCopyCommand({
  name,
  namespace,
}: Pick<StatefulSetFacts, 'name' | 'namespace'>): string {
  return shellCommand`kubectl -n ${namespace} exec -it ${copyPodName(name)} -- sh`;
}

/** The event that shows why a copy does not run. */
function findFailure(
  { inputs, now }: AssessContext,
  claims: readonly ClaimFacts[],
): EventFacts | undefined {
  const failed = claims
    .map(claim => findClaimWait(claim, inputs, now))
    .find(wait => wait?.isAbandoned);
  if (failed) return failed.event;
  const events = inputs.events.filter(
    ({ involved: { uid } }) => uid && uid === claims[0].owner?.uid,
  );
  const progressAt = Math.max(
    ...events.filter(it => PROGRESS.includes(it.reason)).map(lastSeen),
  );
  // The pod is created before its PVCs, so the scheduler can miss one that exists by now.
  const isOutdated = ({ message }: EventFacts) =>
    claims.some(({ name }) => name === missingClaimIn(message));
  const warnings = events.filter(
    it =>
      it.type === 'Warning' &&
      !WAITS_FOR_CLAIMS.test(it.message) &&
      !isOutdated(it),
  );
  const since = Math.max(progressAt, now - CURRENT_MS);
  if (!warnings.some(it => lastSeen(it) > since)) return undefined;
  const causes = warnings.filter(
    it => lastSeen(it) >= progressAt && !RETRY.test(it.message),
  );
  return newest(causes) ?? newest(warnings);
}

function describeFailure({ message }: EventFacts): string {
  const cause = asSentence(quoteDriver(message));
  return NO_SLEEP.test(message)
    ? `${cause} Ask an administrator to set statefulApps.snapshots.copyImage to an image with sleep.`
    : cause;
}

/** The watch on pods omits temporary pods, so a copy is known by its PVCs and events. */
export function snapshotCopyView(
  context: AssessContext,
): SnapshotCopyView | undefined {
  const { set, inputs } = context;
  const { copyClaims: claims = [] } = inputs.snapshots ?? {};
  if (claims.length === 0) return undefined;
  const { annotations = {} } = claims[0];
  const state = claims.every(it => it.phase === 'Bound')
    ? 'provisioned'
    : 'provisioning';
  const ordinal = annotations[COPY_KEYS.ordinal];
  const isDeleting = claims.every(it => it.deletionTimestamp);
  const failure = !isDeleting && findFailure(context, claims);
  return {
    pod: copyPodName(set.name),
    snapshot: annotations[COPY_KEYS.snapshot] ?? '',
    ordinal: /^\d{1,9}$/.test(ordinal) ? Number(ordinal) : set.startOrdinal,
    state: isDeleting ? 'deleting' : state,
    ...(failure && { problem: describeFailure(failure) }),
    expiresAt: new Date(Math.min(...claims.map(copyExpiryOf))).toISOString(),
    command: enterCopyCommand(set),
  };
}
