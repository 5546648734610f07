import { AuditorService, AuthService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  RepairApproval,
  RepairBackupsView,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import { CallAuditor } from '../auth/CallAuditor';
import { principalKey } from '../lib/http';
import { RepairCall, RepairService } from './RepairService';

/** A reader who is evicted from the cache has the next plan audited as new. */
const MAX_KEPT = 1_000;

/**
 * Remembers the last plan that each reader saw, because the dialog polls its
 * plan every ten seconds.
 */
class PlanAuditCache {
  readonly #last = new Map<string, string>();

  /**
   * @param reader - identifies the caller and the request.
   * @returns whether the plan, or the precheck that blocks it, has changed.
   */
  isNews(
    reader: string,
    { id, refusedBy }: Pick<RepairPlanView, 'id' | 'refusedBy'>,
  ): boolean {
    // While clients write, the ID of a blocked plan changes on every read.
    const fingerprint = refusedBy ?? id;
    const isNews = this.#last.get(reader) !== fingerprint;
    this.#last.delete(reader);
    this.#last.set(reader, fingerprint);
    const [oldest] = this.#last.keys();
    if (this.#last.size > MAX_KEPT) this.#last.delete(oldest);
    return isNews;
  }
}

/**
 * Audits plan reads, approvals and cancellations, including refused ones.
 * `RepairRunner` audits the steps.
 */
export class AuditedRepairService implements RepairService {
  readonly #inner: RepairService;
  readonly #calls: CallAuditor;
  readonly #seenPlans = new PlanAuditCache();

  constructor(options: {
    inner: RepairService;
    auditor: AuditorService;
    auth: AuthService;
  }) {
    this.#inner = options.inner;
    this.#calls = new CallAuditor(options);
  }

  /**
   * A plan that the reader sees for the first time is audited at a higher
   * severity.
   */
  async plan(
    ref: AppRef,
    request: RepairRequest,
    call: RepairCall,
  ): Promise<RepairPlanView> {
    const planning = this.#inner.plan(ref, request, call);
    const reader = [
      principalKey(call.credentials),
      ref,
      { ...request, settings: undefined },
    ];
    const isNews = await planning.then(
      plan => this.#seenPlans.isNews(JSON.stringify(reader), plan),
      () => false,
    );
    return this.#calls.audit(
      { eventId: 'app-read', severityLevel: isNews ? 'medium' : 'low' },
      { queryType: 'repair-plan', app: { ...ref }, repair: request.repair },
      call,
      () => planning,
      ({ id, refusedBy }) => ({
        meta: { planId: id, ...(refusedBy && { refusedBy }) },
      }),
    );
  }

  start(
    ref: AppRef,
    approval: RepairApproval,
    call: RepairCall,
  ): Promise<RepairRun> {
    const { request, planId, reason, acceptsRisks } = approval;
    return this.#calls.audit(
      { eventId: 'app-repair', severityLevel: 'high' },
      {
        actionType: 'start',
        app: { ...ref },
        // Settings can hold whole pages, and the plan's ID covers their values.
        request:
          'settings' in request
            ? { ...request, settings: Object.keys(request.settings) }
            : { ...request },
        planId,
        reason,
        ...(acceptsRisks && { acceptsRisks }),
      },
      call,
      () => this.#inner.start(ref, approval, call),
      ({ id, setUid, plan }) => ({
        meta: {
          repair: id,
          setUid,
          ...(plan.risks && {
            risks: plan.risks.map(({ code, sentence }) => ({ code, sentence })),
          }),
        },
      }),
    );
  }

  list(ref: AppRef, call: RepairCall, cursor?: string): Promise<RepairsView> {
    return this.#calls.audit(
      { eventId: 'app-read', severityLevel: 'low' },
      { queryType: 'repairs', app: { ...ref } },
      call,
      () => this.#inner.list(ref, call, cursor),
    );
  }

  get(ref: AppRef, id: string, call: RepairCall): Promise<RepairRun> {
    return this.#calls.audit(
      { eventId: 'app-read', severityLevel: 'low' },
      { queryType: 'repair', app: { ...ref }, repair: id },
      call,
      () => this.#inner.get(ref, id, call),
    );
  }

  cancel(ref: AppRef, id: string, call: RepairCall): Promise<RepairRun> {
    return this.#calls.audit(
      { eventId: 'app-repair', severityLevel: 'medium' },
      { actionType: 'cancel', app: { ...ref }, repair: id },
      call,
      () => this.#inner.cancel(ref, id, call),
    );
  }

  listBackups(
    ref: AppRef,
    id: string,
    call: RepairCall,
  ): Promise<RepairBackupsView> {
    return this.#calls.audit(
      { eventId: 'app-read', severityLevel: 'low' },
      { queryType: 'repair-backups', app: { ...ref }, repair: id },
      call,
      () => this.#inner.listBackups(ref, id, call),
    );
  }

  readBackup(
    ref: AppRef,
    id: string,
    name: string,
    call: RepairCall,
  ): Promise<AsyncIterable<Uint8Array>> {
    return this.#calls.audit(
      { eventId: 'app-repair', severityLevel: 'high' },
      { actionType: 'read-backup', app: { ...ref }, repair: id, name },
      call,
      () => this.#inner.readBackup(ref, id, name, call),
    );
  }
}
