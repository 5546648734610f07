import {
  ANNOTATION_KIND,
  ANNOTATION_PORT,
  connectCommand,
  DetectedApp,
  NextStep,
  RepairRequest,
  shellCommand,
  wholeSeconds,
} from '../common';
import { AssessContext, IdentitySlot } from './context';
import { isReady } from './identityState';

/**
 * What is expected to happen next.
 *
 * @param since - when the step began, ISO 8601.
 * @param forMs - its usual duration.
 */
export function nextStep(
  sentence: string,
  since?: string,
  forMs?: number,
): NextStep {
  const start = since === undefined ? NaN : Date.parse(since);
  if (Number.isNaN(start)) return { sentence };
  const next: NextStep = { sentence, since: toSeconds(start) };
  if (forMs !== undefined) next.by = toSeconds(start + forMs);
  return next;
}

function toSeconds(instant: number): string {
  return wholeSeconds(new Date(instant).toISOString());
}

/** A step that an operator must take. It has no deadline. */
export function operatorStep(
  sentence: string,
  command?: string,
  request?: RepairRequest,
): NextStep {
  return {
    sentence: sentence.trimEnd(),
    ...(command !== undefined && { command }),
    ...(request && { requests: [request] }),
  };
}

/**
 * The command that prints a container's log. It names the container, because
 * kubectl would pick the first one, which may be a sidecar.
 *
 * @param options - Default: the current run of the app's server.
 */
export function logsCommand(
  { set }: AssessContext,
  pod: string,
  options: { container?: string; previous?: boolean } = {},
): string {
  const { container = set.app.endpoint?.container, previous } = options;
  return [
    shellCommand`kubectl -n ${set.namespace} logs ${pod}`,
    ...(container ? [shellCommand`-c ${container}`] : []),
    ...(previous ? ['--previous'] : []),
  ].join(' ');
}

/** The operator's step if RBAC, ACLs or TLS block the probes. */
export function accessStep(): NextStep {
  return operatorStep(
    'Provide the missing permission, token or certificate. Until then, health cannot be confirmed.',
  );
}

const LOOPBACK = /^(?:127\.[\d.]+|::1|localhost)$/;

/** Matches the message that `parseConsulAnswer` gives for a 404. */
const NOT_FOUND = /^Consul returned status 404 /;

function whyRefused(
  { kind, settings, consul }: DetectedApp,
  port: number,
): string {
  const otherPort = `If it uses another port, set the annotation ${ANNOTATION_PORT}.`;
  if (kind !== 'consul') {
    return `Nothing listens on port ${port} of the pod's IP. If the server listens on loopback only, make it listen on 0.0.0.0. ${otherPort}`;
  }
  const client = settings.find(({ name }) => name === 'client')?.value;
  const cause = client?.split(' ').every(address => LOOPBACK.test(address))
    ? `Consul's API listens on ${client} only, which the API server cannot reach. Start Consul with -client=0.0.0.0.`
    : `Nothing listens on port ${port} of the pod's IP. Consul's API listens on loopback only unless client_addr is set, for example to 0.0.0.0. ${otherPort}`;
  return consul?.mayBeClient
    ? `${cause} If it is a client agent, set the annotation ${ANNOTATION_KIND} to other.`
    : cause;
}

/**
 * Why a replica's server cannot be reached, and how to fix that.
 *
 * @returns `undefined` if it answered, or if the error does not show a cause.
 */
export function unreachableStep(
  context: AssessContext,
  { name, pod }: IdentitySlot,
): NextStep | undefined {
  const { set, inputs } = context;
  const probe = pod && inputs.probes.get(pod.uid);
  const port = set.app.endpoint?.port;
  if (!probe || port === undefined) return undefined;
  if (probe.kind === 'consul' && (probe.peers || probe.nodeId))
    return undefined;
  const [error] = probe.errors;
  const logs = logsCommand(context, name);
  const isOtherProgram =
    error?.kind === 'malformed' ||
    (error?.kind === 'failed' && NOT_FOUND.test(error.message));
  if (isOtherProgram) {
    return operatorStep(
      `Port ${port} of ${name} is not Consul's HTTP API. Name the right port in the annotation ${ANNOTATION_PORT}.`,
    );
  }
  if (error?.kind === 'refused')
    return operatorStep(whyRefused(set.app, port), logs);
  if (error?.kind !== 'timeout' && error?.kind !== 'unreachable')
    return undefined;
  if (error.isForwardDenied) {
    const cause = `a firewall, NetworkPolicy or service mesh blocks pods/proxy from the API server to port ${port}`;
    const fix = `Allow that traffic, or bind the Role stateful-apps-probe-connect in namespace ${set.namespace} to use port-forward: run "${connectCommand(inputs.ref, '--port-forward')}".`;
    // One silent member among members that answer is more likely down than blocked.
    const isAllSilent = [...inputs.probes.values()].every(({ errors }) =>
      errors.some(it => it.isForwardDenied),
    );
    return isAllSilent && pod && isReady(pod)
      ? operatorStep(`${name} is Ready, so probably ${cause}. ${fix}`)
      : operatorStep(
          `Check the log of ${name}. If the server works, ${cause}. ${fix}`,
          logs,
        );
  }
  return operatorStep(
    `Check the log of ${name}. If the server works, something blocks the API server from port ${port} of the pod: a firewall, a NetworkPolicy or a service mesh with strict mTLS.`,
    logs,
  );
}
