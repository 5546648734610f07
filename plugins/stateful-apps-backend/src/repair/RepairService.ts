import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppRef,
  RepairApproval,
  RepairBackupsView,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import { Request } from 'express';

/** On whose behalf apps are repaired. */
export interface RepairCall {
  credentials: BackstageCredentials;
  /** The HTTP request behind it, for the audit log. */
  request?: Request;
}

/**
 * Plans repairs, and has them carried out. Failures are errors of
 * `@backstage/errors`, whose messages name the object and the next step.
 */
export interface RepairService {
  /** How it would be done. Changes nothing. */
  plan(
    ref: AppRef,
    request: RepairRequest,
    call: RepairCall,
  ): Promise<RepairPlanView>;

  /**
   * Begins the repair that somebody has read the plan of, and does not wait for
   * it. An approval that has begun one before, by its id, gives that one.
   *
   * @throws ConflictError where the plan is another one by now, and while another repair of the same StatefulSet runs.
   */
  start(
    ref: AppRef,
    approval: RepairApproval,
    call: RepairCall,
  ): Promise<RepairRun>;

  list(ref: AppRef, call: RepairCall): Promise<RepairsView>;

  get(ref: AppRef, id: string, call: RepairCall): Promise<RepairRun>;

  /** Asks it to end before its next step. */
  cancel(ref: AppRef, id: string, call: RepairCall): Promise<RepairRun>;

  /** What there is to read by `readBackup`. */
  listBackups(
    ref: AppRef,
    id: string,
    call: RepairCall,
  ): Promise<RepairBackupsView>;

  /**
   * What a repair saved of a server, as it was: it holds all keys, and the tokens of Consul's own access control.
   *
   * @param name - as `listBackups` has it.
   */
  readBackup(
    ref: AppRef,
    id: string,
    name: string,
    call: RepairCall,
  ): Promise<AsyncIterable<Uint8Array>>;
}
