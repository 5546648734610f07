import { PodFacts, PodView } from '../../model';
import { AssessContext } from '../context/AssessContext';
import { isReady } from './isReady';
import { podReason } from '../identityState';

const MESSAGE_LENGTH = 160;

function revisionOf(
  context: AssessContext,
  pod: PodFacts,
): PodView['revision'] {
  const { currentRevision, updateRevision } = context.set.status;
  if (pod.revision === undefined) return 'other';
  if (pod.revision === updateRevision) {
    return currentRevision === updateRevision ? 'only' : 'update';
  }
  return pod.revision === currentRevision ? 'current' : 'other';
}

function restartsOf(pod: PodFacts): number {
  const isInitialized = pod.conditions.some(
    ({ type, status }) => type === 'Initialized' && status === 'True',
  );
  return pod.containers
    .filter(({ init, sidecar }) => !init || sidecar || !isInitialized)
    .reduce((sum, { restartCount }) => sum + restartCount, 0);
}

/** @internal */
export function podView(context: AssessContext, pod: PodFacts): PodView {
  const { reason, message } = podReason(pod);
  const view: PodView = {
    uid: pod.uid,
    phase: pod.phase,
    ready: isReady(pod),
    restarts: restartsOf(pod),
    revision: revisionOf(context, pod),
    containers: pod.containers.filter(it => !it.init).map(it => it.name),
  };
  if (reason) view.reason = reason;
  if (message) {
    view.message =
      message.length > MESSAGE_LENGTH
        ? `${message.slice(0, MESSAGE_LENGTH - 1)}…`
        : message;
  }
  if (pod.creationTimestamp) view.createdAt = pod.creationTimestamp;
  if (pod.deletionTimestamp) view.deletionAt = pod.deletionTimestamp;
  if (pod.podIP) view.ip = pod.podIP;
  return view;
}
