import {
  AppInputs,
  AppRef,
  cleanText,
  completedSet,
  CONSUL_RIGHTS,
  MemberProbe,
  PodFacts,
  RepairAction,
  RepairPlan,
  ServerPin,
  usesAcls,
} from '@stateful-apps/backstage-plugin-common';
import {
  NO_TOKEN,
  RepairTarget,
  ServerCommand,
} from '@stateful-apps/backstage-plugin-node';
import { ActionContext } from './ActionContext';

/** Where the servers of an app have their HTTP API, and by which name the configuration knows them. */
export function consulApiOf(
  { name: app }: AppRef,
  inputs: AppInputs | undefined,
): Pick<RepairTarget, 'app' | 'scheme' | 'port' | 'tlsPort' | 'serverName'> {
  const { endpoint } = (inputs && completedSet(inputs))?.app ?? {};
  if (!endpoint) return { app };
  const { scheme, port, tlsPort, serverName } = endpoint;
  return { app, scheme, port, tlsPort, serverName };
}

/** The one process that a plan means. */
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

/** Whether the configuration has nothing by which Consul's API could be asked that wants proof. */
export async function lacksAccess(
  { gateway, signal }: ActionContext,
  target: RepairTarget,
): Promise<boolean> {
  const command = { command: 'check-rights', rights: CONSUL_RIGHTS } as const;
  const { exitCode } = await gateway.run(target, command, { signal });
  return exitCode === NO_TOKEN;
}

/** Whether Consul wants a token of which the configuration has none: what takes one is then left to a person. */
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
 * Runs a command that has to succeed.
 *
 * @returns what it printed.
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
  const told = cleanText(stderr.trim(), MAX_MESSAGE_LENGTH);
  throw new Error(
    `${command.command} failed in ${target.pod} with exit code ${exitCode}${
      told && `: ${told}`
    }`,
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

/** The servers that run now, whichever pods they are in; after a rebuild no pin means them. */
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

/** @throws Error where no pod of this name runs. */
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
