import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  RepairApproval,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { planRepair } from '@stateful-apps/engine/operations';
import { approvedRun, restorePlanView } from '@stateful-apps/engine/testUtils';

/** In-memory repairs. A repair advances one step each time it is read. */
export class FakeRepairs {
  /** Inputs of successive plans. The last one repeats. */
  inputs: AppInputs[] = [];
  readonly runs: RepairRun[] = [];
  readonly approvals: RepairApproval[] = [];
  /** Why repairs cannot be started, if they cannot. */
  off?: Pick<RepairsView, 'off' | 'isOffForAll'>;
  /** The final state of a repair whose steps have all run. */
  end: Pick<RepairRun, 'state' | 'why'> = {
    state: 'done',
    why: 'All steps are done.',
  };

  restorePlan = restorePlanView();

  plan(request: RepairRequest): RepairPlanView {
    if (request.repair === 'restore') return this.restorePlan;
    const inputs =
      this.inputs.length > 1 ? this.inputs.shift() : this.inputs[0];
    const plan = inputs && planRepair(inputs, request);
    if (!plan) throw new NotFoundError('It makes no sense for this app.');
    return { ...plan, id: 'read', asOf: plan.madeAt };
  }

  approve(approval: RepairApproval): RepairRun {
    if (approval.planId !== 'read') throw new ConflictError('Read it again.');
    const { request, reason } = approval;
    const id = `run-${this.runs.length + 1}`;
    const run = approvedRun(this.plan(request), { id, request, reason });
    this.approvals.push(approval);
    this.runs.unshift(run);
    return run;
  }

  list(): RepairsView {
    return { repairs: this.runs, ...this.off };
  }

  look(id: string): RepairRun {
    const run = this.runs.find(it => it.id === id);
    if (!run) throw new NotFoundError(`There is no repair ${id}.`);
    if (run.state !== 'running') return structuredClone(run);
    const next = run.steps.find(({ outcome }) => !outcome);
    if (run.isCancelled) {
      Object.assign(run, { state: 'stopped', why: 'It was cancelled.' });
    } else if (next) {
      const at = run.approvedAt;
      Object.assign(next, { startedAt: at, endedAt: at, outcome: 'done' });
      next.notes.push({ at, text: 'Seen.' });
    } else Object.assign(run, this.end);
    return structuredClone(run);
  }

  cancel(id: string): RepairRun {
    this.runs.find(it => it.id === id)!.isCancelled = true;
    return this.look(id);
  }
}
