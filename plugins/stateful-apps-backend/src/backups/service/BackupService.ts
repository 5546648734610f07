import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppRef,
  BackupDiff,
  BackupRun,
  BackupsView,
  BackupView,
  Rehearsal,
} from '@stateful-apps/backstage-plugin-common';
import { Request } from 'express';

/** Who calls. */
export interface BackupCall {
  credentials: BackstageCredentials;
  /** For the audit log. */
  request?: Request;
  /** Aborted when the caller disconnects. */
  signal?: AbortSignal;
}

/** A snapshot file from a user. */
export interface Upload {
  bytes: AsyncIterable<Uint8Array>;
  /** The declared size, so that an oversized file is refused before it is read. */
  length?: number;
}

/** What a comparison covers. */
export interface DiffOptions {
  prefix?: string;
  keys?: string[];
  values?: boolean;
}

/** The backups API. Failures are errors of `@backstage/errors`. */
export interface BackupService {
  list(
    ref: AppRef,
    call: BackupCall & { deleted?: boolean },
  ): Promise<BackupsView>;

  /** Starts a backup. With `wait`, returns when the run has ended. */
  create(
    ref: AppRef,
    options: { wait?: boolean },
    call: BackupCall,
  ): Promise<BackupRun>;

  getRun(ref: AppRef, id: string, call: BackupCall): Promise<BackupRun>;

  upload(ref: AppRef, file: Upload, call: BackupCall): Promise<BackupView>;

  /** Passes the decrypted snapshot to `send`, and resolves when it has been sent completely. */
  download(
    ref: AppRef,
    id: string,
    send: (
      backup: BackupView,
      bytes: AsyncIterable<Uint8Array>,
    ) => Promise<void>,
    call: BackupCall,
  ): Promise<void>;

  diff(
    ref: AppRef,
    id: string,
    options: DiffOptions,
    call: BackupCall,
  ): Promise<BackupDiff>;

  rehearse(ref: AppRef, id: string, call: BackupCall): Promise<Rehearsal>;
}
