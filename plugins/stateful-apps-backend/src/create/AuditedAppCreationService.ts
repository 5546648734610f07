import { AuditorService, AuthService } from '@backstage/backend-plugin-api';
import { JsonObject } from '@backstage/types';
import {
  AppRef,
  ConsulMembersView,
  ConsulVotersView,
  CreateAppResult,
  CreateOptionsView,
  DeleteAppRequest,
  DeleteAppResult,
  ObjectChange,
  PreflightReport,
} from '@stateful-apps/backstage-plugin-common';
import { nameObject } from '@stateful-apps/backstage-plugin-common/internal';
import { AppSubject } from '@stateful-apps/engine/create';
import { CallAuditor, Outcome } from '../auth/CallAuditor';
import {
  AppCreationService,
  CreationCall,
  UnparsedAppRequest,
} from './AppCreationService';

/**
 * Audits creations and deletions, including refused ones. Objects are recorded
 * by name and namespace, never by content.
 */
export class AuditedAppCreationService implements AppCreationService {
  readonly #inner: AppCreationService;
  readonly #calls: CallAuditor;

  constructor(options: {
    inner: AppCreationService;
    auditor: AuditorService;
    auth: AuthService;
  }) {
    this.#inner = options.inner;
    this.#calls = new CallAuditor(options);
  }

  createOptions(
    request: object,
    call: CreationCall,
  ): Promise<CreateOptionsView> {
    return this.#calls.audit(
      { eventId: 'app-create', severityLevel: 'low' },
      { actionType: 'options' },
      call,
      () => this.#inner.createOptions(request, call),
      () => ({ meta: {} }),
    );
  }

  preflight(
    appRequest: UnparsedAppRequest,
    call: CreationCall,
  ): Promise<PreflightReport> {
    return this.#calls.audit(
      { eventId: 'app-create', severityLevel: 'medium' },
      { actionType: 'preflight', ...aboutCreation(appRequest) },
      call,
      () => this.#inner.preflight(appRequest, call),
      ({ allowed }) => ({ meta: { allowed } }),
    );
  }

  create(
    appRequest: UnparsedAppRequest & { dryRun: boolean },
    call: CreationCall,
  ): Promise<CreateAppResult> {
    return this.#calls.audit(
      { eventId: 'app-create', severityLevel: 'medium' },
      { actionType: actionType(appRequest), ...aboutCreation(appRequest) },
      call,
      () => this.#inner.create(appRequest, call),
      outcomeOfCreation,
    );
  }

  delete(
    request: DeleteAppRequest & { dryRun: boolean },
    call: CreationCall,
  ): Promise<DeleteAppResult> {
    const { ref, deleteClaims, deleteData, deleteSecrets, dryRun } = request;
    return this.#calls.audit(
      { eventId: 'app-delete', severityLevel: dryRun ? 'medium' : 'high' },
      {
        actionType: actionType(request),
        app: { ...ref },
        deleteClaims,
        ...(deleteData && { deleteData }),
        deleteSecrets,
      },
      call,
      () => this.#inner.delete(request, call),
      outcomeOf,
    );
  }

  consulMembers(ref: AppRef, call: CreationCall): Promise<ConsulMembersView> {
    return this.#auditPodCommand('consul-members', ref, call, () =>
      this.#inner.consulMembers(ref, call),
    );
  }

  consulVoters(ref: AppRef, call: CreationCall): Promise<ConsulVotersView> {
    return this.#auditPodCommand('consul-voters', ref, call, () =>
      this.#inner.consulVoters(ref, call),
    );
  }

  #auditPodCommand<T extends { pod: string }>(
    queryType: string,
    ref: AppRef,
    call: CreationCall,
    run: () => Promise<T>,
  ): Promise<T> {
    return this.#calls.audit(
      { eventId: 'app-read', severityLevel: 'medium' },
      { queryType, app: { ...ref } },
      call,
      run,
      ({ pod }) => ({ meta: { pod } }),
    );
  }
}

function actionType({ dryRun }: { dryRun: boolean }): string {
  return dryRun ? 'dry-run' : 'apply';
}

function aboutCreation({ ref, entityRef, kind }: AppSubject): JsonObject {
  return {
    app: { ...ref },
    kind,
    ...(entityRef && { entityRef }),
  };
}

function outcomeOfCreation(result: CreateAppResult): Outcome {
  const refusals = result.preflight.findings
    .filter(({ level }) => level === 'refusal')
    .map(({ check }) => check);
  return outcomeOf(result, refusals.length > 0 ? { refusals } : {});
}

function outcomeOf(
  { outcome, changes, failure }: CreateAppResult | DeleteAppResult,
  more: JsonObject = {},
): Outcome {
  const meta = { outcome, changes: changes.map(describe), ...more };
  if (outcome === 'done') return { meta };
  const reason = failure
    ? `${nameObject(failure.object)}: ${failure.message}`
    : 'The preflight refused the request.';
  return { meta, error: new Error(reason) };
}

function describe({ change, object }: ObjectChange): string {
  return `${change} ${nameObject(object)}`;
}
