import { AuditorService, AuthService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  BackupDiff,
  BackupRun,
  BackupsView,
  BackupView,
  Rehearsal,
} from '@stateful-apps/backstage-plugin-common';
import { CallAuditor } from '../../auth/CallAuditor';
import {
  BackupCall,
  BackupService,
  DiffOptions,
  Upload,
} from './BackupService';

/** Records every call, including refused ones. `BackupRunner` records the backups themselves. */
export class AuditedBackupService implements BackupService {
  readonly #inner: BackupService;
  readonly #calls: CallAuditor;

  constructor(options: {
    inner: BackupService;
    auditor: AuditorService;
    auth: AuthService;
  }) {
    this.#inner = options.inner;
    this.#calls = new CallAuditor(options);
  }

  list(ref: AppRef, call: BackupCall): Promise<BackupsView> {
    return this.#calls.audit(
      { eventId: 'app-read', severityLevel: 'low' },
      { queryType: 'backups', app: { ...ref } },
      call,
      () => this.#inner.list(ref, call),
    );
  }

  create(
    ref: AppRef,
    options: { wait?: boolean },
    call: BackupCall,
  ): Promise<BackupRun> {
    return this.#calls.audit(
      { eventId: 'app-backup', severityLevel: 'medium' },
      { actionType: 'create', app: { ...ref } },
      call,
      () => this.#inner.create(ref, options, call),
      ({ id }) => ({ meta: { run: id } }),
    );
  }

  getRun(ref: AppRef, id: string, call: BackupCall): Promise<BackupRun> {
    return this.#calls.audit(
      { eventId: 'app-read', severityLevel: 'low' },
      { queryType: 'backup-run', app: { ...ref }, run: id },
      call,
      () => this.#inner.getRun(ref, id, call),
    );
  }

  upload(ref: AppRef, file: Upload, call: BackupCall): Promise<BackupView> {
    return this.#calls.audit(
      { eventId: 'app-backup', severityLevel: 'medium' },
      { actionType: 'upload', app: { ...ref } },
      call,
      () => this.#inner.upload(ref, file, call),
      ({ id, snapshot }) => ({ meta: { backup: id, sha256: snapshot.sha256 } }),
    );
  }

  download(
    ...[ref, id, send, call]: Parameters<BackupService['download']>
  ): Promise<void> {
    return this.#calls.audit(
      { eventId: 'app-backup', severityLevel: 'high' },
      { actionType: 'download', app: { ...ref }, backup: id },
      call,
      () => this.#inner.download(ref, id, send, call),
    );
  }

  diff(
    ref: AppRef,
    id: string,
    options: DiffOptions,
    call: BackupCall,
  ): Promise<BackupDiff> {
    const { prefix, values = false } = options;
    return this.#calls.audit(
      { eventId: 'app-backup', severityLevel: values ? 'high' : 'medium' },
      { actionType: 'diff', app: { ...ref }, backup: id, prefix, values },
      call,
      () => this.#inner.diff(ref, id, options, call),
    );
  }

  rehearse(ref: AppRef, id: string, call: BackupCall): Promise<Rehearsal> {
    return this.#calls.audit(
      { eventId: 'app-backup', severityLevel: 'high' },
      { actionType: 'rehearse', app: { ...ref }, backup: id },
      call,
      () => this.#inner.rehearse(ref, id, call),
      rehearsal => ({ meta: { rehearsal: rehearsal.id } }),
    );
  }
}
