import { AuthService } from '@backstage/backend-plugin-api';
import {
  ConflictError,
  InputError,
  NotAllowedError,
  NotFoundError,
} from '@backstage/errors';
import {
  AppRef,
  RepairApproval,
  RepairBackupsView,
  RepairPlan,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
  RestoreRequest,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  appUidOf,
  CodedPlan,
  formatAppName,
  isQuorumRepair,
  isRestore,
  operationOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { describeRepair } from '@stateful-apps/engine/history';
import {
  planRepair,
  selectRuns,
  suggestAfterRun,
  whyNotForServices,
  withOperation,
  withWaysForward,
} from '@stateful-apps/engine/operations';
import { assessWithClock } from '@stateful-apps/engine/status';
import { randomUUID } from 'node:crypto';
import { callerOf, isSentByTask } from '../auth/callers';
import { BackupToRestore, RestoreSource } from '../consulBackups/types';
import { TimelineRecorder } from '../history/timeline/TimelineRecorder';
import { Clock, isoTime } from '../lib/clock';
import { ViewerTracker } from '../probe/ViewerTracker';
import { AppLookup } from '../status/AppLookup';
import { PlanInputs } from '../status/PlanInputs';
import { ClusterDirectory, RunLookup } from '../status/sources';
import {
  BeingRepairedError,
  planIdOf,
  requireConsent,
  requireFresh,
  requireSameApproval,
} from './admission';
import { RepairBackups } from './backup/RepairBackups';
import { assertClusterAccess, findForbidden } from './clusterAccess';
import { DryRunner } from './DryRunner';
import { RepairExecutor } from './execute/RepairExecutor';
import { RepairJournal } from './journal/RepairJournal';
import { RepairCall, RepairService } from './RepairService';
import { planWithMemory } from './restore/planWithMemory';
import { RestorePathCheck } from './restore/RestorePathCheck';
import { SelectionCheck } from './restore/SelectionCheck';

const PAGE_SIZE = 20;

/** The precheck that blocks a plan, as a sentence to append. */
function refusalOf({ refusedBy, guards }: RepairPlan): string {
  const refusal = guards.find(({ guard }) => guard === refusedBy);
  return refusal
    ? ` The precheck ${refusal.guard} blocks it: ${refusal.sentence}`
    : '';
}

/**
 * Plans from the current state and records approved repairs in the journal. A
 * decorator handles authorization.
 */
export class DefaultRepairService implements RepairService {
  readonly #restorePath: RestorePathCheck;
  readonly #selection: SelectionCheck;

  constructor(
    private readonly options: {
      apps: AppLookup;
      clusters: ClusterDirectory;
      facts: PlanInputs;
      dryRunner?: DryRunner;
      viewers: ViewerTracker;
      journal: RepairJournal;
      backups: RepairBackups;
      restoreSource?: RestoreSource;
      repairGateway: Pick<RepairGateway, 'run' | 'reviewAccess'>;
      executor: Pick<RepairExecutor, 'wake'>;
      timeline: Pick<TimelineRecorder, 'record'>;
      runs?: RunLookup;
      auth: AuthService;
      clock: Clock;
    },
  ) {
    this.#restorePath = new RestorePathCheck(
      options.repairGateway,
      options.restoreSource,
    );
    this.#selection = new SelectionCheck(options.clock, options.restoreSource);
  }

  async plan(
    ref: AppRef,
    request: RepairRequest,
    call: RepairCall,
  ): Promise<RepairPlanView> {
    const { codes: _, ...plan } = await this.#planNow(ref, request, call);
    const missingAccess = await this.#missingAccess(ref, request, plan);
    return {
      ...plan,
      ...(missingAccess && { missingAccess }),
      id: planIdOf(plan),
      asOf: this.options.clusters.asOf(ref.cluster, ref.namespace),
    };
  }

  async start(
    ref: AppRef,
    approval: RepairApproval,
    call: RepairCall,
  ): Promise<RepairRun> {
    const { id = randomUUID(), planId, request, reason } = approval;
    const approvedBy = callerOf(call.credentials);
    const approved = { ref, planId, approvedBy };
    // Check for a repeated request first: a started repair changes the app, and
    // with it the plan.
    const before = await this.options.journal.find(ref, id);
    if (before) return requireSameApproval(before, approved);
    const { codes, ...plan } = await this.#approvedPlan(ref, approval, call);
    const run: RepairRun = {
      id,
      ref,
      setUid: appUidOf(this.options.apps.record(ref).statefulSet),
      request,
      plan,
      ...codes,
      state: 'running',
      steps: plan.steps.map(() => ({ notes: [] })),
      approvedBy,
      reason,
      approvedAt: isoTime(this.options.clock),
      isCancelled: false,
    };
    const begun = await this.options.journal.add(run);
    if (begun === run) {
      await this.options.runs?.refresh();
      await this.options.timeline.record(ref, describeRepair(run));
      this.options.executor.wake();
      return run;
    }
    if (begun.id === id) return requireSameApproval(begun, approved);
    throw new BeingRepairedError(begun);
  }

  async list(
    ref: AppRef,
    _call: RepairCall,
    cursor?: string,
  ): Promise<RepairsView> {
    const before = cursor
      ? await this.options.journal.find(ref, cursor)
      : undefined;
    if (cursor && !before) {
      throw new InputError(
        'The cursor is unknown or has expired. Request the first page again.',
      );
    }
    const found = await this.options.journal.list(ref, {
      limit: PAGE_SIZE + 1,
      before,
    });
    return {
      repairs: found.slice(0, PAGE_SIZE),
      ...(found.length > PAGE_SIZE && { nextCursor: found[PAGE_SIZE - 1].id }),
    };
  }

  async get(ref: AppRef, id: string): Promise<RepairRun> {
    const run = await this.options.journal.find(ref, id);
    if (run) return this.#withNext(run);
    throw new NotFoundError(`${formatAppName(ref)} has no repair ${id}.`);
  }

  async cancel(ref: AppRef, id: string, call: RepairCall): Promise<RepairRun> {
    await this.get(ref, id);
    await this.options.journal.cancel(id, isSentByTask(call.credentials));
    return this.get(ref, id);
  }

  async listBackups(ref: AppRef, id: string): Promise<RepairBackupsView> {
    await this.get(ref, id);
    return { backups: await this.options.backups.list(id) };
  }

  async readBackup(
    ref: AppRef,
    id: string,
    name: string,
  ): Promise<AsyncIterable<Uint8Array>> {
    await this.get(ref, id);
    const bytes = await this.options.backups.read(id, name);
    if (bytes) return bytes;
    const all = await this.options.backups.list(id);
    throw new NotFoundError(
      all.length > 0
        ? `Repair ${id} has no file ${name}. Its files are: ${all.map(it => it.name).join(', ')}.`
        : `Repair ${id} has no saved files. It saved none, or they expired after a week.`,
    );
  }

  /** Assesses the app again, because the stored status can predate the end of the run. */
  async #withNext(run: RepairRun): Promise<RepairRun> {
    if (run.state === 'running' || run.state === 'done') return run;
    const activity = selectRuns(await this.options.journal.list(run.ref));
    const inputs = this.options.apps.findInputs(run.ref);
    if (
      activity.latest?.id !== run.id ||
      !inputs ||
      appUidOf(inputs.statefulSet) !== run.setUid
    )
      return run;
    const next = suggestAfterRun(
      run,
      withOperation(assessWithClock(inputs, 0), activity),
    );
    return next.length > 0 ? { ...run, next } : run;
  }

  /** An installed role may predate these operations, so their plans report that before anyone approves them. */
  async #missingAccess(
    ref: AppRef,
    request: RepairRequest,
    plan: RepairPlan,
  ): Promise<string | undefined> {
    if (plan.refusedBy || !operationOf(request).needsNewerRole)
      return undefined;
    const inputs = this.options.apps.inputsOf(ref);
    // With repairs disabled, the review fails, and the plan is for its commands.
    const missing = await findForbidden(
      this.options.repairGateway,
      ref,
      inputs,
      plan,
    ).catch(() => undefined);
    return missing && `${missing}.`;
  }

  /** The current plan, if it matches the approved one and can run. */
  async #approvedPlan(
    ref: AppRef,
    approval: RepairApproval,
    call: RepairCall,
  ): Promise<CodedPlan> {
    const { clock, auth, repairGateway, apps } = this.options;
    const plan = await this.#planNow(ref, approval.request, call, true);
    const name = formatAppName(ref);
    const refusal = refusalOf(plan);
    requireFresh(ref, plan, approval, clock.now());
    if (planIdOf(plan) !== approval.planId) {
      throw new ConflictError(
        `The plan for ${name} has changed because the app's state has changed. Review it again.${refusal} Nothing was changed.`,
      );
    }
    const forUsers =
      !auth.isPrincipal(call.credentials, 'user') &&
      whyNotForServices(approval.request, plan);
    if (forUsers) throw new NotAllowedError(forUsers);
    requireConsent(ref, plan, approval);
    if (plan.refusedBy) {
      throw new ConflictError(
        `The plan for ${name} is refused.${refusal} Nothing was changed.`,
      );
    }
    await assertClusterAccess(repairGateway, ref, apps.inputsOf(ref), plan);
    return plan;
  }

  async #planNow(
    ref: AppRef,
    request: RepairRequest,
    call: RepairCall,
    isApproval = false,
  ): Promise<CodedPlan> {
    const { apps } = this.options;
    // Apps with a viewer are probed more often.
    this.options.viewers.touch(ref);
    const known = await apps.freshInputsOf(ref);
    const inputs = await this.options.facts.addTo(known, request);
    const plan = isRestore(request)
      ? await this.#planRestore(
          inputs,
          request,
          await this.#backupOf(ref, request, call),
          call,
        )
      : planRepair(inputs, request);
    const checked =
      plan && (await this.options.dryRunner?.addTo(plan, inputs, isApproval));
    if (plan)
      return withWaysForward(checked ?? plan, request, {
        inputs,
        view: apps.record(ref).view,
      });
    throw new NotFoundError(
      isQuorumRepair(request)
        ? `${formatAppName(ref)} is not a Consul cluster, so it has no quorum to repair.`
        : `The operation ${request.repair} does not apply to ${formatAppName(ref)}.`,
    );
  }

  async #planRestore(
    inputs: AppInputs,
    request: RestoreRequest,
    backup: BackupToRestore,
    { hidesNames }: RepairCall,
  ): Promise<RepairPlan | undefined> {
    const { repairGateway: gateway, journal } = this.options;
    const plan = await planWithMemory(
      { gateway, journal },
      inputs,
      request,
      backup,
    );
    if (hidesNames) return plan;
    const check =
      request.keys || request.prefix ? this.#selection : this.#restorePath;
    return plan && check.addTo(plan, inputs, backup);
  }

  /** Checks the caller's access to the backup for the plan, and again for the approval. */
  #backupOf(
    ref: AppRef,
    { backup }: RestoreRequest,
    { credentials }: RepairCall,
  ): Promise<BackupToRestore> {
    if (!this.options.restoreSource) {
      throw new NotAllowedError(
        'Backups are disabled, so there is nothing to restore. Set `statefulApps.backups.enabled` and `permission.enabled` to `true`.',
      );
    }
    return this.options.restoreSource.resolveBackup(ref, backup, credentials);
  }
}
