import { AuthService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  ConsulMembersView,
  ConsulVotersView,
  CreateAppResult,
  CreateOptionsView,
  DeleteAppRequest,
  DeleteAppResult,
  PreflightReport,
} from '@stateful-apps/backstage-plugin-common';
import { Action, describeAction } from '@stateful-apps/engine/history';
import { TimelineRecorder } from '../history/timeline/TimelineRecorder';
import { Clock, isoTime } from '../lib/clock';
import {
  AppCreationService,
  CreationCall,
  UnparsedAppRequest,
} from './AppCreationService';

/**
 * Adds creations, changes and deletions to the app's timeline, with the
 * requesting user.
 */
export class RecordedAppCreationService implements AppCreationService {
  constructor(
    private readonly options: {
      inner: AppCreationService;
      timeline: TimelineRecorder;
      auth: AuthService;
      clock: Clock;
    },
  ) {}

  createOptions(
    request: object,
    call: CreationCall,
  ): Promise<CreateOptionsView> {
    return this.options.inner.createOptions(request, call);
  }

  preflight(
    appRequest: UnparsedAppRequest,
    call: CreationCall,
  ): Promise<PreflightReport> {
    return this.options.inner.preflight(appRequest, call);
  }

  async create(
    appRequest: UnparsedAppRequest & { dryRun: boolean },
    call: CreationCall,
  ): Promise<CreateAppResult> {
    const result = await this.options.inner.create(appRequest, call);
    await this.#record(appRequest.ref, { type: 'create', result }, call);
    return result;
  }

  async delete(
    request: DeleteAppRequest & { dryRun: boolean },
    call: CreationCall,
  ): Promise<DeleteAppResult> {
    const result = await this.options.inner.delete(request, call);
    await this.#record(request.ref, { type: 'delete', result }, call);
    return result;
  }

  consulMembers(ref: AppRef, call: CreationCall): Promise<ConsulMembersView> {
    return this.options.inner.consulMembers(ref, call);
  }

  consulVoters(ref: AppRef, call: CreationCall): Promise<ConsulVotersView> {
    return this.options.inner.consulVoters(ref, call);
  }

  async #record(
    ref: AppRef,
    action: Pick<Action, 'type' | 'result'>,
    { credentials }: CreationCall,
  ): Promise<void> {
    const { clock, auth, timeline } = this.options;
    const entry = describeAction({
      ...action,
      at: isoTime(clock),
      ...(auth.isPrincipal(credentials, 'user') && {
        initiator: credentials.principal.userEntityRef,
      }),
    });
    if (entry) await timeline.record(ref, entry);
  }
}
