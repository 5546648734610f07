import {
  asCount,
  asInteger,
  asList,
  asName,
  asRecord,
  asText,
  asTimestamp,
} from '../../lib/json';
import { ContainerFacts } from '../../model';
import { parseQuantity } from '../parseQuantity';

/** A container that never ran has printed nothing, so its message is the runtime's own. */
const NEVER_RAN = new Set(['StartError', 'ContainerCannotRun']);

const STATES = ['waiting', 'running', 'terminated'] as const;

function statusesByName(list: unknown): Map<string, Record<string, unknown>> {
  const statuses = new Map<string, Record<string, unknown>>();
  for (const item of asList(list, 64)) {
    const status = asRecord(item);
    const name = asName(status?.name, 63);
    if (status && name) statuses.set(name, status);
  }
  return statuses;
}

function addState(facts: ContainerFacts, status: Record<string, unknown>) {
  const states = asRecord(status.state);
  const state = STATES.find(name => asRecord(states?.[name]));
  if (!state) return;
  facts.state = state;
  const details = asRecord(states?.[state]);
  const reason = asText(details?.reason, 128);
  if (reason) facts.reason = reason;
  // A termination message and a hook's error quote the container, which can print secrets.
  const isQuote =
    state === 'terminated'
      ? !NEVER_RAN.has(reason ?? '')
      : reason?.includes('Hook');
  if (!isQuote) {
    const message = asText(details?.message, 256);
    if (message) facts.message = message;
  }
  const exitCode = asInteger(details?.exitCode);
  if (exitCode !== undefined) facts.exitCode = exitCode;
  const startedAt = asTimestamp(details?.startedAt);
  if (startedAt) facts.startedAt = startedAt;
  const finishedAt = asTimestamp(details?.finishedAt);
  if (finishedAt) facts.finishedAt = finishedAt;
}

const RESTARTS: readonly unknown[] = ['Restart', 'RestartAllContainers'];

function addRestartPolicy(
  facts: ContainerFacts,
  { restartPolicy, restartPolicyRules }: Record<string, unknown>,
) {
  if (restartPolicy !== 'Never' && restartPolicy !== 'OnFailure') return;
  facts.restartPolicy = restartPolicy;
  facts.restartRules = asList(restartPolicyRules, 20).flatMap(item => {
    const { action, exitCodes } = asRecord(item) ?? {};
    const { operator, values } = asRecord(exitCodes) ?? {};
    if (!RESTARTS.includes(action)) return [];
    if (operator !== 'In' && operator !== 'NotIn') return [];
    const codes = asList(values, 255).flatMap(it => asInteger(it) ?? []);
    return { operator, exitCodes: codes };
  });
}

function addLastTermination(
  facts: ContainerFacts,
  status: Record<string, unknown>,
) {
  const last = asRecord(asRecord(status.lastState)?.terminated);
  if (!last) return;
  const reason = asText(last.reason, 128);
  const exitCode = asInteger(last.exitCode);
  const finishedAt = asTimestamp(last.finishedAt);
  facts.lastTermination = {
    ...(reason && { reason }),
    ...(exitCode !== undefined && { exitCode }),
    ...(finishedAt && { finishedAt }),
  };
}

function projectContainer(
  item: unknown,
  init: boolean,
  statuses: Map<string, Record<string, unknown>>,
): ContainerFacts | undefined {
  const container = asRecord(item);
  const name = asName(container?.name, 63);
  if (!container || !name) return undefined;
  const facts: ContainerFacts = {
    name,
    image: asText(container.image, 256) ?? '',
    init,
    ready: false,
    restartCount: 0,
    state: 'unknown',
  };
  if (init && container.restartPolicy === 'Always') facts.sidecar = true;
  if (asRecord(container.lifecycle)?.preStop) facts.hasPreStop = true;
  const limit = parseQuantity(
    asRecord(asRecord(container.resources)?.limits)?.memory,
  );
  if (limit) facts.memoryLimitBytes = limit;
  if (!init) addRestartPolicy(facts, container);
  const status = statuses.get(name);
  if (!status) return facts;
  const containerId = asName(status.containerID, 256);
  if (containerId) facts.containerId = containerId;
  facts.ready = status.ready === true;
  facts.restartCount = asCount(status.restartCount);
  addState(facts, status);
  addLastTermination(facts, status);
  return facts;
}

/** The containers of a pod with their states, init containers first. */
export function projectContainers(
  spec: Record<string, unknown> | undefined,
  status: Record<string, unknown> | undefined,
): ContainerFacts[] {
  const containers: ContainerFacts[] = [];
  const initStatuses = statusesByName(status?.initContainerStatuses);
  for (const item of asList(spec?.initContainers, 64)) {
    const container = projectContainer(item, true, initStatuses);
    if (container) containers.push(container);
  }
  const statuses = statusesByName(status?.containerStatuses);
  for (const item of asList(spec?.containers, 64)) {
    const container = projectContainer(item, false, statuses);
    if (container) containers.push(container);
  }
  return containers;
}
