import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  appUidOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { selectRuns } from '@stateful-apps/engine/operations';
import { DatabaseRepairJournal } from './DatabaseRepairJournal';
import { RepairJournal } from './RepairJournal';

export async function readStoppedRuns(
  journal: Pick<DatabaseRepairJournal, 'listChanges'>,
  { ref, statefulSet }: AppInputs,
): Promise<RepairRun[]> {
  const { stopped = [] } = selectRuns(await journal.listChanges(ref));
  return stopped.filter(it => it.setUid === appUidOf(statefulSet));
}

/** A `finish` run as its actions see it: after the steps of the stopped run, whose notes and saved files they need. */
export async function asContinued(
  journal: RepairJournal,
  run: RepairRun,
): Promise<RepairRun> {
  const { finishes } = run.plan;
  if (!finishes) return run;
  const stopped = await journal.find(run.ref, finishes.id);
  if (!stopped) throw new Error(`The stopped run ${finishes.id} has expired.`);
  return {
    ...stopped,
    plan: {
      ...stopped.plan,
      steps: [...stopped.plan.steps, ...run.plan.steps],
    },
    steps: [...stopped.steps, ...run.steps],
  };
}
