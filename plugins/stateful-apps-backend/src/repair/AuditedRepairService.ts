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
import { RepairCall, RepairService } from './RepairService';
import { CallAuditor } from '../auth/CallAuditor';
import { PlanAuditCache } from '../service/PlansTold';
import { principalKey } from '../service/principalKey';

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
