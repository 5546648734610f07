import {
  completedSet,
  MemberProbe,
  PodFacts,
  RepairAction,
  RepairPlan,
} from '@stateful-apps/backstage-plugin-common';
import { RepairTarget } from '@stateful-apps/backstage-plugin-node';
import { ActionContext } from './ActionContext';
import { consulApiOf } from './apiOf';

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
  throw new Error(`${pod} does not run at the moment.`);
}

function reportedPath(probe: MemberProbe | undefined): string | undefined {
  return probe?.kind === 'consul' ? probe.config?.dataDir : undefined;
}

function isRunning({ phase, deletionTimestamp, owner }: PodFacts): boolean {
  return phase === 'Running' && !deletionTimestamp && owner !== undefined;
}
