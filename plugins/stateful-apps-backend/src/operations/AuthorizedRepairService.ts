import { AuthService } from '@backstage/backend-plugin-api';
import { ConflictError, NotAllowedError } from '@backstage/errors';
import {
  AppRef,
  RepairApproval,
  RepairBackupsView,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
  statefulAppsAppCreatePermission,
  statefulAppsAppDeletePermission,
  statefulAppsAppReadPermission,
  statefulAppsBackupRestorePermission,
  statefulAppsRepairExecutePermission,
  statefulAppsSnapshotDownloadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  operationOf,
  SERVICE_PREFIX,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  progressOf,
  whyNotForServices,
} from '@stateful-apps/engine/operations';
import {
  AppAuthorizer,
  AppPermission,
  EARLIER_APP,
  isCreatorOf,
} from '../auth/AppAuthorizer';
import { callerOf, whyNotGranted } from '../auth/callers';
import { LogsAccess } from '../auth/LogsAccess';
import { repairDisabledReason, RepairSettings } from '../lib/repairSettings';
import { InputsSource } from '../status/sources';
import { whyCannotConfirm } from './hosts/whyCannotConfirm';
import {
  notesOf,
  presentRun,
  selectsKeys,
  withoutSelection,
} from './journal/restricted';
import { RepairCall, RepairService } from './RepairService';
import {
  backupPermissionOf,
  keepsRepository,
  requires,
} from './requiredPermissions';

const EXECUTE = statefulAppsRepairExecutePermission;
const CREATE = statefulAppsAppCreatePermission;
const DELETE = statefulAppsAppDeletePermission;
const RESTORE = statefulAppsBackupRestorePermission;
const DOWNLOAD = statefulAppsSnapshotDownloadPermission;

/** A task follows its run with the scaffolder's own token once the user's has expired. */
const isTask = ({ credentials }: RepairCall): boolean =>
  callerOf(credentials) === `${SERVICE_PREFIX}plugin:scaffolder`;

/**
 * Checks permissions for plans and repairs. Saved data requires a separate
 * permission: it contains all of the app's data, and the owner of a later app
 * with the same name has no right to it. Nobody can repair if repairs are
 * disabled, or if the permission framework is, because it would then allow
 * everything.
 */
export class AuthorizedRepairService implements RepairService {
  readonly #logs: LogsAccess;

  constructor(
    private readonly options: {
      inner: RepairService;
      settings: RepairSettings;
      auth: AuthService;
      authorizer: AppAuthorizer;
      inputs: InputsSource;
      isPolicyAsked: boolean;
    },
  ) {
    this.#logs = new LogsAccess(options);
  }

  async plan(
    ref: AppRef,
    request: RepairRequest,
    call: RepairCall,
  ): Promise<RepairPlanView> {
    await this.#requireRead(ref, call);
    const isService = await this.#admitService(ref, call, request);
    const missingAccess = await this.#whyNoRerun(ref, request, call);
    // This plan shows objects that are read with the create credential.
    if (missingAccess && requires(request, 'change'))
      throw new NotAllowedError(missingAccess);
    const hidesNames =
      selectsKeys(request) && !(await this.#maySeeNames(ref, call));
    const plan = await this.options.inner.plan(ref, request, {
      ...call,
      hidesNames,
    });
    const denied =
      missingAccess ??
      (isService
        ? whyNotForServices(request, plan)
        : await this.#whyNoData(ref, request, plan, call));
    const cannotConfirm =
      plan.guards?.some(it => it.hosts) &&
      (await whyCannotConfirm(this.options, ref, call.credentials));
    return {
      ...plan,
      ...(denied && { missingAccess: denied }),
      ...(cannotConfirm && { cannotConfirm }),
    };
  }

  async start(
    ref: AppRef,
    approval: RepairApproval,
    call: RepairCall,
  ): Promise<RepairRun> {
    await this.#requirePermission(EXECUTE, ref, call);
    await this.#admitService(ref, call, approval.request);
    const denied =
      (await this.#whyNoRerun(ref, approval.request, call)) ??
      (await this.#whyNoRestore(ref, approval.request, call));
    if (denied) throw new NotAllowedError(denied);
    if (operationOf(approval.request).continuesRun)
      await this.#requireFinished(ref, approval, call);
    const checked = await this.#withoutUnusedConsent(ref, approval, call);
    return this.#present(
      await this.options.inner.start(ref, checked, call),
      call,
    );
  }

  async list(
    ref: AppRef,
    call: RepairCall,
    cursor?: string,
  ): Promise<RepairsView> {
    const { inner, authorizer, settings } = this.options;
    await this.#requireRead(ref, call);
    if (!isTask(call)) await this.#admitService(ref, call);
    const all = await inner.list(ref, call, cursor);
    const { readsEarlier, present } = await authorizer.readableSets(
      ref,
      call.credentials,
    );
    const decisions = new Map<string, Promise<boolean>>();
    const repairs = await Promise.all(
      all.repairs
        .filter(
          ({ setUid }) =>
            readsEarlier || (present && setUid === appUidOf(present)),
        )
        .map(run => this.#present(run, call, decisions)),
    );
    // A page that ends in an earlier app's hidden repairs is the caller's last.
    const hasMore = repairs.some(({ id }) => id === all.nextCursor);
    const view = { repairs, ...(hasMore && { nextCursor: all.nextCursor }) };
    const off = await this.#denialReason(EXECUTE, ref, call);
    if (off === undefined) return view;
    const isOffForAll = repairDisabledReason(settings, ref) !== undefined;
    return { ...view, off, isOffForAll };
  }

  async get(ref: AppRef, id: string, call: RepairCall): Promise<RepairRun> {
    await this.#requireRead(ref, call);
    if (!isTask(call)) await this.#admitService(ref, call);
    const run = await this.options.inner.get(ref, id, call);
    await this.#requireRead(ref, call, run.setUid);
    return this.#present(run, call);
  }

  async cancel(ref: AppRef, id: string, call: RepairCall): Promise<RepairRun> {
    await this.#requirePermission(EXECUTE, ref, call);
    const { setUid, approvedBy } = await this.options.inner.get(ref, id, call);
    if (
      (await this.#admitService(ref, call)) &&
      approvedBy !== callerOf(call.credentials)
    )
      throw new NotAllowedError(
        'A service token can cancel only its own runs.',
      );
    await this.#requirePermission(EXECUTE, ref, call, setUid);
    return this.#present(await this.options.inner.cancel(ref, id, call), call);
  }

  async listBackups(
    ref: AppRef,
    id: string,
    call: RepairCall,
  ): Promise<RepairBackupsView> {
    await this.#admitService(ref, call);
    const { setUid } = await this.get(ref, id, call);
    const view = await this.options.inner.listBackups(ref, id, call);
    const off = await this.#denialReason(DOWNLOAD, ref, call, setUid);
    return { ...view, ...(off !== undefined && { off }) };
  }

  async readBackup(
    ref: AppRef,
    id: string,
    name: string,
    call: RepairCall,
  ): Promise<AsyncIterable<Uint8Array>> {
    // Checked first, so that a caller without the permission cannot learn which
    // repairs exist.
    await this.#requirePermission(DOWNLOAD, ref, call);
    const { setUid } = await this.options.inner.get(ref, id, call);
    await this.#requirePermission(DOWNLOAD, ref, call, setUid);
    return this.options.inner.readBackup(ref, id, name, call);
  }

  /**
   * Names keys, tokens, locks and services only to users who may restore or download.
   *
   * @param decisions - By StatefulSet UID, so that a list asks the policy once.
   */
  async #present(
    stored: RepairRun,
    call: RepairCall,
    decisions = new Map<string, Promise<boolean>>(),
  ): Promise<RepairRun> {
    const { ref, setUid } = stored;
    const run = await this.#logs.filter(stored, ref, call.credentials, setUid);
    if (isTask(call)) return progressOf(presentRun(run, false));
    const hasNames =
      selectsKeys(run.request) || notesOf(run).some(it => it.restricted);
    if (!hasNames) return run;
    if (!decisions.has(setUid))
      decisions.set(setUid, this.#maySeeNames(ref, call, setUid));
    return (await decisions.get(setUid))
      ? presentRun(run, true)
      : withoutSelection(presentRun(run, false));
  }

  async #maySeeNames(
    ref: AppRef,
    call: RepairCall,
    setUid?: string,
  ): Promise<boolean> {
    const may = async (permission: AppPermission) =>
      (await this.#denialReason(permission, ref, call, setUid)) === undefined;
    return (await may(DOWNLOAD)) || ((await may(EXECUTE)) && may(RESTORE));
  }

  /** `finish` requires the permissions of the run that it continues. */
  async #whyNoData(
    ref: AppRef,
    request: RepairRequest,
    plan: RepairPlanView,
    call: RepairCall,
  ): Promise<string | undefined> {
    const goal = plan.finishes?.request ?? request;
    return (
      (await this.#whyNoSnapshot(ref, goal, plan, call)) ??
      this.#whyNoRestore(ref, goal, call)
    );
  }

  /** Unless the approval is for this plan, the run that it continues is unknown, and the strictest permission applies. */
  async #requireFinished(
    ref: AppRef,
    { request, planId }: RepairApproval,
    call: RepairCall,
  ): Promise<void> {
    const plan = await this.options.inner.plan(ref, request, call);
    const denied = await this.#whyNoData(ref, request, plan, call);
    if (denied) throw new NotAllowedError(denied);
    if (plan.id !== planId && (await this.#denialReason(RESTORE, ref, call)))
      throw new ConflictError(
        'The plan has changed. Review it again. Nothing was changed.',
      );
  }

  /** Owning this app gives no access to the snapshots of an earlier app of its name. */
  async #whyNoSnapshot(
    ref: AppRef,
    request: RepairRequest,
    { loss }: RepairPlanView,
    { credentials }: RepairCall,
  ): Promise<string | undefined> {
    return 'snapshot' in request && loss?.isForeignBackup
      ? this.options.authorizer.refusalOf(
          DOWNLOAD,
          ref,
          credentials,
          EARLIER_APP,
        )
      : undefined;
  }

  async #whyNoRestore(
    ref: AppRef,
    request: RepairRequest,
    { credentials }: RepairCall,
  ): Promise<string | undefined> {
    const permission = backupPermissionOf(request);
    return permission
      ? this.options.authorizer.refusalOf(permission, ref, credentials)
      : undefined;
  }

  /** A foreign snapshot requires consent, so the consent is passed on only if its permission was checked. */
  async #withoutUnusedConsent(
    ref: AppRef,
    approval: RepairApproval,
    call: RepairCall,
  ): Promise<RepairApproval> {
    const { request, acceptsForeignBackup } = approval;
    if (!acceptsForeignBackup || !('snapshot' in request)) return approval;
    const plan = await this.options.inner.plan(ref, request, call);
    const denied = await this.#whyNoSnapshot(ref, request, plan, call);
    if (denied) throw new NotAllowedError(denied);
    return { ...approval, acceptsForeignBackup: plan.loss?.isForeignBackup };
  }

  /**
   * A user who chooses the image gets the app's data and tokens. So anything but
   * another tag requires the permissions of a create request for the app.
   */
  async #whyNoRerun(
    ref: AppRef,
    request: RepairRequest,
    { credentials }: RepairCall,
  ): Promise<string | undefined> {
    const isAnyChange = requires(request, 'change');
    if (!isAnyChange && !requires(request, 'change-repository'))
      return undefined;
    const inputs = this.options.inputs.inputsOf(ref);
    if (!isAnyChange && keepsRepository(request, inputs)) return undefined;
    const mayCreate = await this.options.authorizer.matcher(
      CREATE,
      credentials,
    );
    const mayChange =
      isCreatorOf(inputs?.statefulSet, credentials) ||
      (await this.options.authorizer.refusalOf(DELETE, ref, credentials)) ===
        undefined;
    if (mayChange && mayCreate({ ref, owners: [] })) return undefined;
    return `Permission denied: changing the ${isAnyChange ? 'settings' : 'image repository'} requires ${CREATE.name} in this namespace and, unless you created the app, ${DELETE.name} on it.`;
  }

  async #requireRead(
    ref: AppRef,
    { credentials }: RepairCall,
    setUid?: string,
  ): Promise<void> {
    const permission = statefulAppsAppReadPermission;
    const why = await this.options.authorizer.refusalOf(
      permission,
      ref,
      credentials,
      setUid,
    );
    if (why !== undefined) throw new NotAllowedError(why);
  }

  /** @throws NotAllowedError */
  async #requirePermission(
    permission: AppPermission,
    ref: AppRef,
    call: RepairCall,
    setUid?: string,
  ): Promise<void> {
    const why = await this.#denialReason(permission, ref, call, setUid);
    if (why !== undefined) throw new NotAllowedError(why);
  }

  /** @returns whether the caller is a service. It then has the grant, and the request is one that it may run. */
  async #admitService(
    ref: AppRef,
    call: RepairCall,
    request?: RepairRequest,
  ): Promise<boolean> {
    if (this.options.auth.isPrincipal(call.credentials, 'user')) return false;
    await this.#requirePermission(EXECUTE, ref, call);
    const why = request && whyNotForServices(request);
    if (why) throw new NotAllowedError(why);
    return true;
  }

  async #denialReason(
    permission: AppPermission,
    ref: AppRef,
    { credentials }: RepairCall,
    setUid?: string,
  ): Promise<string | undefined> {
    const off = repairDisabledReason(this.options.settings, ref);
    if (off !== undefined) return off;
    return (
      whyNotGranted(permission.name, credentials) ??
      this.options.authorizer.refusalOf(permission, ref, credentials, setUid)
    );
  }
}
