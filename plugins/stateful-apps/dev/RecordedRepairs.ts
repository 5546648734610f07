import { NotFoundError } from '@backstage/errors';
import {
  AppRef,
  RepairApproval,
  RepairPlan,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { planRepair } from '@stateful-apps/engine/operations';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';

const STEP_MS = 4_000;

/**
 * Simulated repairs of recorded apps. Each step takes a few seconds and changes
 * nothing.
 */
export class RecordedRepairs {
  readonly #runs = new Map<string, RepairRun>();

  plan(): RepairPlan {
    const now = new Date();
    const expiresAt = new Date(now.getTime() + 10 * 60_000).toISOString();
    const plan = planRepair(quorumLostInputs())!;
    return { ...plan, madeAt: now.toISOString(), expiresAt };
  }

  approve(ref: AppRef, { request, reason }: RepairApproval): RepairRun {
    const plan = this.plan();
    const run: RepairRun = {
      id: `recorded-${this.#runs.size + 1}`,
      ref,
      setUid: 'recorded',
      request,
      plan,
      state: 'running',
      steps: plan.steps.map(() => ({ notes: [] })),
      approvedBy: 'user:default/guest',
      reason,
      approvedAt: new Date().toISOString(),
      isCancelled: false,
    };
    this.#runs.set(run.id, run);
    return run;
  }

  list(): RepairRun[] {
    return [...this.#runs.keys()].map(id => this.get(id)).reverse();
  }

  cancel(id: string): RepairRun {
    const run = { ...this.get(id), isCancelled: true };
    this.#runs.set(id, run);
    return run;
  }

  get(id: string): RepairRun {
    const run = this.#runs.get(id);
    if (!run) throw new NotFoundError(`No repair ${id}`);
    if (run.state !== 'running') return run;
    const since = Date.parse(run.approvedAt);
    const at = (step: number) => new Date(since + step * STEP_MS).toISOString();
    const current = Math.floor((Date.now() - since) / STEP_MS);
    const isOver = current >= run.steps.length;
    const state = isOver ? 'done' : 'running';
    const next: RepairRun = {
      ...run,
      state: run.isCancelled ? 'stopped' : state,
      why: isOver ? 'All servers vote.' : 'The recorded step takes a while.',
      ...((isOver || run.isCancelled) && { endedAt: at(current) }),
      steps: run.steps.map((step, index) =>
        index > current
          ? step
          : {
              startedAt: at(index),
              ...(index < current && {
                endedAt: at(index + 1),
                outcome: 'done',
              }),
              notes: [{ at: at(index), text: 'This step is simulated.' }],
            },
      ),
    };
    this.#runs.set(id, next);
    return next;
  }
}
