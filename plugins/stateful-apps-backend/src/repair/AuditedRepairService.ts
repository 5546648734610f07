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

/** Who has not asked for longer than so many others is told everything as news. */
const MAX_KEPT = 1_000;

/** Knows what each reader was told last: a dialog reads its plan again every ten seconds. */
class PlanAuditCache {
  readonly #last = new Map<string, string>();

  /**
   * @param reader - who asks, and for what.
   * @returns whether it is another plan than the last time, or refused by another guard.
   */
  isNews(
    reader: string,
    { id, refusedBy }: Pick<RepairPlanView, 'id' | 'refusedBy'>,
  ): boolean {
    // Who is refused while clients write is refused another plan each time.
    const told = refusedBy ?? id;
    const isNews = this.#last.get(reader) !== told;
    this.#last.delete(reader);
    this.#last.set(reader, told);
    const [oldest] = this.#last.keys();
    if (this.#last.size > MAX_KEPT) this.#last.delete(oldest);
    return isNews;
  }
}

/** Records who reads, approves and cancels repairs, and who was refused. What a repair then does is recorded step by step. */
export class AuditedRepairService implements RepairService {
  readonly #inner: RepairService;
  readonly #calls: CallAuditor;
  readonly #told = new PlanAuditCache();

  constructor(options: {
    inner: RepairService;
    auditor: AuditorService;
    auth: AuthService;
  }) {
    this.#inner = options.inner;
    this.#calls = new CallAuditor(options);
  }

  /** What somebody is told for the first time is more than a reading. */
  async plan(
    ref: AppRef,
    request: RepairRequest,
    call: RepairCall,
  ): Promise<RepairPlanView> {
    const making = this.#inner.plan(ref, request, call);
    const reader = [principalKey(call.credentials), ref, request];
    const isNews = await making.then(
      plan => this.#told.isNews(JSON.stringify(reader), plan),
      () => false,
    );
    return this.#calls.audit(
      { eventId: 'app-read', severityLevel: isNews ? 'medium' : 'low' },
      { queryType: 'repair-plan', app: { ...ref }, repair: request.repair },
      call,
      () => making,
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
    const { request, planId, reason } = approval;
    return this.#calls.audit(
      { eventId: 'app-repair', severityLevel: 'high' },
      {
        actionType: 'start',
        app: { ...ref },
        request: { ...request },
        planId,
        reason,
      },
      call,
      () => this.#inner.start(ref, approval, call),
      ({ id, setUid }) => ({ meta: { repair: id, setUid } }),
    );
  }

  list(ref: AppRef, call: RepairCall): Promise<RepairsView> {
    return this.#calls.audit(
      { eventId: 'app-read', severityLevel: 'low' },
      { queryType: 'repairs', app: { ...ref } },
      call,
      () => this.#inner.list(ref, call),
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
