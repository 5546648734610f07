import { ContainerFacts, EventFacts, shellCommand } from '../../../common';
import { timeSince } from '../../contextQueries';
import { eventEvidence, evidence } from '../../evidence';
import { operatorStep } from '../../nextStep';
import { THRESHOLDS } from '../../thresholds';
import { IdentityCase, IdentityCheck } from '../IdentityCheck';

const REASON = 'KilledByProbe';
const KILL =
  /^(?:Init container|Container) (\S+) failed (liveness|startup) probe/;
const REFUSED = /:(\d{1,5}): connect: connection refused/;
/** Kills that are further apart are separate incidents. The kubelet's longest back-off is half of this. */
const LOOP_MS = 600_000;

const instant = (at: string | undefined) => Date.parse(at ?? '');

/** Whether the kill explains the container's latest exit, or is stopping it now. */
function isLatest(
  { context, slot }: IdentityCase,
  container: ContainerFacts,
  kill: EventFacts,
): boolean {
  const killedAt = instant(kill.lastTimestamp);
  if (killedAt >= instant(container.startedAt)) return true;
  const delay = instant(container.lastTermination?.finishedAt) - killedAt;
  const wasKilled = context.inputs.previous?.identities.some(
    ({ ordinal, reason }) => ordinal === slot.ordinal && reason === REASON,
  );
  // The kubelet drops events that repeat often, so a known loop gets more time.
  const graceMs = (context.set.terminationGracePeriodSeconds + 10) * 1000;
  return delay < (wasKilled ? LOOP_MS : graceMs);
}

/** Only these patterns are repeated: the output of a probe can contain secrets. */
function explain(
  { context }: IdentityCase,
  container: string,
  probe: string,
  failure = '',
) {
  const { endpoint, consul } = context.set.app;
  const field = `${probe}Probe`;
  const refused = Number(REFUSED.exec(failure)?.[1]);
  const isServer = consul !== undefined && endpoint?.container === container;
  const isStatedWrong = consul?.wrongPortProbes?.some(
    it => it.probe === field && it.port === refused,
  );
  if (isServer && isStatedWrong) {
    return {
      isCertain: true,
      why: ` The probe connects to port ${refused}, but Consul's API is on port ${endpoint.port}.`,
      fix: `Point the ${field} at port ${endpoint.port}. For a consul command, set CONSUL_HTTP_ADDR=${endpoint.scheme}://127.0.0.1:${endpoint.port}.`,
    };
  }
  const leader = consul?.leaderProbes.find(
    it => it.container === container && it.probe === field,
  );
  if (leader && !refused) {
    return {
      why: ` The probe runs ${leader.asks}, which fails without a leader.`,
      fix: `Remove the ${field}, or use one that passes without a leader.`,
    };
  }
  const status = /statuscode: (\d{3})|response code: (\d{3})/
    .exec(failure)
    ?.slice(1)
    .find(Boolean);
  const slow = /timed out|Timeout exceeded|deadline exceeded|i\/o timeout/.test(
    failure,
  );
  const why =
    (refused && ` Port ${refused} refuses the probe's connection.`) ||
    (status && ` The probe gets HTTP status ${status}.`) ||
    (slow && ' The probe times out.') ||
    '';
  return {
    why,
    fix: `Check the port, path or command of the ${field}. If they are right and the app is slow, raise failureThreshold or timeoutSeconds. The pod's events show the probe's output.`,
  };
}

/** A container that the kubelet keeps killing because a liveness or startup probe fails. */
export const checkProbeKills: IdentityCheck = item => {
  const { context, slot } = item;
  const { pod } = slot;
  if (!pod) return undefined;
  const events = context.inputs.events.filter(
    it => it.involved.uid === pod.uid,
  );
  for (const container of pod.containers) {
    const kill = events.findLast(
      ({ reason, message }) =>
        reason === 'Killing' && KILL.exec(message)?.[1] === container.name,
    );
    if (!kill || !isLatest(item, container, kill)) continue;
    const probe = KILL.exec(kill.message)![2];
    const failure = events.findLast(
      ({ reason, message }) =>
        reason === 'Unhealthy' && message.toLowerCase().startsWith(probe),
    );
    const { why, fix, isCertain } = explain(
      item,
      container.name,
      probe,
      failure?.message,
    );
    const spanMs = instant(kill.lastTimestamp) - instant(kill.firstTimestamp);
    const everyMs = kill.count > 1 ? spanMs / (kill.count - 1) : Infinity;
    const repeats = everyMs < LOOP_MS;
    if (!repeats && !isCertain && container.reason !== 'CrashLoopBackOff')
      continue;
    const runsMs =
      container.state === 'running'
        ? (timeSince(context, container.startedAt) ?? 0)
        : 0;
    if (runsMs > Math.max(THRESHOLDS.stable, repeats ? 1.5 * everyMs : 0))
      continue;
    return {
      state: 'needs-person',
      mode: 'CrashLoopBackOff',
      reason: REASON,
      sentence: `The kubelet kills container ${container.name} because its ${probe} probe fails.${why}`,
      next: operatorStep(
        fix,
        shellCommand`kubectl -n ${pod.namespace} describe pod ${pod.name}`,
      ),
      evidence: [
        eventEvidence(kill),
        evidence(
          `Pod/${pod.name}`,
          `status.containerStatuses[${container.name}].restartCount`,
          container.restartCount,
        ),
      ],
    };
  }
  return undefined;
};
