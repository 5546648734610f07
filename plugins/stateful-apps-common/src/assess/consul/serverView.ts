import { ConsulProbe } from '../../model';
import { AssessContext } from '../context/AssessContext';
import { IdentitySlot } from '../context/IdentitySlot';
import { serverContainer } from '../context/serverContainer';
import { timeSince } from '../context/timeSince';
import { notProbedReason } from '../context/whyNotAsked';
import { THRESHOLDS } from '../thresholds';
import { ServerView } from './ServerView.part';

function answeredAnything(probe: ConsulProbe): boolean {
  return (
    probe.leader !== undefined ||
    probe.peers !== undefined ||
    probe.members !== undefined ||
    probe.nodeId !== undefined ||
    probe.raftServers !== undefined
  );
}

/** The probe of an identity's pod, whatever its age. @internal */
function probeOf(
  context: AssessContext,
  slot: IdentitySlot,
): ConsulProbe | undefined {
  const probe = slot.pod && context.inputs.probes.get(slot.pod.uid);
  return probe?.kind === 'consul' ? probe : undefined;
}

/** One of the two; `silent` is what was asked of a server that answered nothing. */
type Asked =
  | { view: ServerView; why?: undefined; silent?: undefined }
  | { view?: undefined; why: string; silent?: ServerView };

/**
 * The view of an identity's server, or why there is none. A probe that is too
 * old, or of a container that has been restarted since, does not count.
 *
 * @internal
 */
export function toServerView(
  context: AssessContext,
  slot: IdentitySlot,
): Asked {
  const probe = probeOf(context, slot);
  if (!probe) return { why: notProbedReason(context, slot) };
  const age = timeSince(context, probe.at);
  if (age === undefined || age > THRESHOLDS.probeAge) {
    return { why: `It was last asked at ${probe.at}.` };
  }
  const container = serverContainer(context, slot);
  if (container && container.state !== 'running') {
    return { why: 'Its container does not run.' };
  }
  const startedAt = container?.startedAt;
  if (startedAt && Date.parse(probe.at) < Date.parse(startedAt)) {
    return { why: 'Its container started anew and has not been asked since.' };
  }
  if (!answeredAnything(probe)) {
    return {
      why: probe.errors[0]?.message ?? 'It gave no answer.',
      silent: { slot, probe },
    };
  }
  return { view: { slot, probe } };
}
