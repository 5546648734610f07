import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  findOperation,
} from '@stateful-apps/backstage-plugin-common/internal';
import { selectRuns } from '@stateful-apps/engine/operations';
import { PlanInputs } from '../status/PlanInputs';
import { DatabaseRepairJournal } from './journal/DatabaseRepairJournal';
import { RepairJournal } from './journal/RepairJournal';

/** Adds `stoppedRuns` to the inputs of `finish`. */
export function withStoppedRuns(
  source: PlanInputs,
  journal: Pick<DatabaseRepairJournal, 'listChanges'>,
): PlanInputs {
  return {
    async addTo(known, request, run) {
      if (!findOperation(request.repair)?.facts.includes('stoppedRuns'))
        return source.addTo(known, request, run);
      const { stopped = [] } = selectRuns(await journal.listChanges(known.ref));
      const stoppedRuns = stopped.filter(
        it => it.setUid === appUidOf(known.statefulSet),
      );
      return source.addTo({ ...known, stoppedRuns }, request, run);
    },
  };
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
