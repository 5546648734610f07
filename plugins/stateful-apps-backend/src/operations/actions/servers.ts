import {
  AppRef,
  RepairAction,
  RepairPlan,
  ServerPin,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  cleanText,
  CONSUL_RIGHTS,
  isTokenRejection,
  MemberProbe,
  PodFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  NO_TOKEN,
  RepairTarget,
  ServerCommand,
} from '@stateful-apps/backstage-plugin-node';
import {
  consulRightsOf,
  defersTokenCheck,
  usesAcls,
} from '@stateful-apps/engine/operations';
import { completedSet } from '@stateful-apps/engine/status';
import { ActionContext } from './ActionContext';
import { UnfinishedError } from './errors';

/**
 * The servers' HTTP endpoint, and the app name under which their credentials
 * are configured.
 */
export function consulApiOf(
  { name: app }: AppRef,
  inputs: AppInputs | undefined,
): Pick<RepairTarget, 'app' | 'scheme' | 'port' | 'tlsPort' | 'serverName'> {
  const { endpoint } = (inputs && completedSet(inputs))?.app ?? {};
  if (!endpoint) return { app };
  const { scheme, port, tlsPort, serverName } = endpoint;
  return { app, scheme, port, tlsPort, serverName };
}

/** The exact container that the plan pinned. */
export function targetOf(
  { cluster, namespace }: AppRef,
  { pod, podUid, container, containerId, dataPath }: ServerPin,
): RepairTarget {
  return {
    cluster,
    namespace,
    pod,
    podUid,
    container,
    containerId,
    dataPath,
  };
}

/** Whether Consul's API requires a token or CA that is not configured. */
export async function lacksAccess(
  { gateway, signal }: ActionContext,
  target: RepairTarget,
): Promise<boolean> {
  const command = { command: 'check-rights', rights: CONSUL_RIGHTS } as const;
  const { exitCode } = await gateway.run(target, command, { signal });
  return exitCode === NO_TOKEN;
}

/**
 * Whether ACLs are enabled and no token is configured. Steps that need one are
 * then left to an operator.
 */
export async function lacksToken(
  context: ActionContext,
  target: RepairTarget,
): Promise<boolean> {
  const inputs = context.inputs();
  if (!inputs || !usesAcls(inputs)) return false;
  return lacksAccess(context, target);
}

const MAX_MESSAGE_LENGTH = 300;

/**
 * Checks the token of a plan that was approved without that check.
 *
 * @param left - What an operator must do if the token does not work.
 * @throws UnfinishedError if Consul rejects the token, or it lacks a permission.
 */
export async function checkDeferredToken(
  context: ActionContext,
  left: string,
): Promise<void> {
  const { run, gateway, signal } = context;
  if (!defersTokenCheck(run.plan)) return;
  // The other servers may not have received the tokens yet.
  const survivor = currentServer(context, run.plan.survivors[0].name);
  const { stderr } = await gateway.run(
    survivor,
    { command: 'check-rights', rights: consulRightsOf(run.plan) },
    { signal },
  );
  if (isTokenRejection(stderr))
    throw new UnfinishedError(
      `Consul has a leader again, but still rejects the ACL token for repairs. ${left}`,
    );
  if (stderr.startsWith('lacks '))
    throw new UnfinishedError(
      `The ACL token for repairs ${cleanText(stderr, MAX_MESSAGE_LENGTH)}. ${left}`,
    );
}

/**
 * Runs a command and returns its output.
 *
 * @throws Error if the exit code is not 0.
 */
export async function runInServer(
  { gateway, signal }: ActionContext,
  target: RepairTarget,
  command: ServerCommand,
): Promise<string> {
  const { exitCode, stdout, stderr } = await gateway.run(target, command, {
    signal,
  });
  if (exitCode === 0) return stdout;
  const detail = cleanText(stderr.trim(), MAX_MESSAGE_LENGTH);
  throw new Error(
    `${command.command} failed in ${target.pod} with exit code ${exitCode}${detail && `: ${detail}`}`,
  );
}

/** A plan with one of these actions uses the `snapshotToken` for all of its commands. */
const RESTORING_ACTIONS: ReadonlyArray<RepairAction['type'] | undefined> = [
  'restore-snapshot',
  'restore-backup',
  'restore-keys',
];

/** Whether a plan restores data into the cluster. */
export function isRestoring({ steps }: Pick<RepairPlan, 'steps'>): boolean {
  return steps.some(({ action }) => RESTORING_ACTIONS.includes(action?.type));
}

/**
 * The servers that are running now. After a rebuild, the plan's pins no longer
 * match them.
 */
export function currentServers({
  inputs,
  run,
}: Pick<ActionContext, 'inputs'> & {
  run: Pick<ActionContext['run'], 'ref'> & { plan?: RepairPlan };
}): RepairTarget[] {
  const now = inputs();
  const { data, endpoint } = (now && completedSet(now))?.app ?? {};
  const { cluster, namespace } = run.ref;
  return (now?.pods ?? []).filter(isRunning).map(pod => ({
    cluster,
    namespace,
    pod: pod.name,
    podUid: pod.uid,
    container: endpoint?.container ?? pod.containers[0].name,
    dataPath:
      reportedPath(now?.probes.get(pod.uid)) ?? data?.path ?? '/consul/data',
    ...consulApiOf(run.ref, now),
    ...(run.plan && isRestoring(run.plan) && { credential: 'snapshot' }),
  }));
}

/** @throws Error if no pod of this name is running. */
export function currentServer(
  context: ActionContext,
  pod: string,
): RepairTarget {
  const found = currentServers(context).find(it => it.pod === pod);
  if (found) return found;
  throw new Error(`${pod} is not running.`);
}

function reportedPath(probe: MemberProbe | undefined): string | undefined {
  return probe?.kind === 'consul' ? probe.config?.dataDir : undefined;
}

function isRunning({ phase, deletionTimestamp, owner }: PodFacts): boolean {
  return phase === 'Running' && !deletionTimestamp && owner !== undefined;
}
