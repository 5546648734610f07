import {
  AppRef,
  RepairApproval,
  RepairBackupsView,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import { CallOptions } from '../lib/http';

/** The caller of the repair API. */
export interface RepairCall extends CallOptions {
  /** Set if a plan must not reveal which keys exist. */
  hidesNames?: boolean;
}

/**
 * Plans and starts repairs. Failures are errors of `@backstage/errors`, whose
 * messages name the object and the next step.
 */
export interface RepairService {
  /** Changes nothing. */
  plan(
    ref: AppRef,
    request: RepairRequest,
    call: RepairCall,
  ): Promise<RepairPlanView>;

  /**
   * Starts an approved repair without waiting for it. Repeating an approval
   * with the same ID returns the repair that it started.
   *
   * @throws ConflictError if the plan has changed, or if another repair of the
   * same StatefulSet is running.
   */
  start(
    ref: AppRef,
    approval: RepairApproval,
    call: RepairCall,
  ): Promise<RepairRun>;

  /** @param cursor - the `nextCursor` of the previous page. */
  list(ref: AppRef, call: RepairCall, cursor?: string): Promise<RepairsView>;

  get(ref: AppRef, id: string, call: RepairCall): Promise<RepairRun>;

  /** Requests that the repair stop before its next step. */
  cancel(ref: AppRef, id: string, call: RepairCall): Promise<RepairRun>;

  /** The files that `readBackup` can return. */
  listBackups(
    ref: AppRef,
    id: string,
    call: RepairCall,
  ): Promise<RepairBackupsView>;

  /**
   * A file that a repair saved, decrypted. It contains all keys and ACL tokens.
   *
   * @param name - a name from `listBackups`.
   */
  readBackup(
    ref: AppRef,
    id: string,
    name: string,
    call: RepairCall,
  ): Promise<AsyncIterable<Uint8Array>>;
}
