import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppManifests,
  AppRef,
  AppSubject,
  ConsulMembersView,
  ConsulVotersView,
  CreateAppRequest,
  CreateAppResult,
  CreateOptionsView,
  DeleteAppRequest,
  DeleteAppResult,
  PreflightFacts,
  PreflightReport,
} from '@stateful-apps/backstage-plugin-common';
import { Request } from 'express';

/** On whose behalf apps are created and deleted. */
export interface CreationCall {
  credentials: BackstageCredentials;
  /** The HTTP request behind it, for the audit log. */
  request?: Request;
  /** Stops before the next write; a write that is on its way is waited for. */
  signal?: AbortSignal;
}

/** A request to create an app, of which only the subject has been read so far. */
export interface UnparsedAppRequest extends AppSubject {
  /**
   * Reads all of it, for those who may ask for it.
   *
   * @throws InputError with all that is wrong, field by field.
   */
  read: () => CreateAppRequest;
  readable?: OwnerFilter;
  /** Decides what this caller may do with what exists; set by the authorizing decorator alone. */
  admit?: (
    facts: PreflightFacts,
    preflight: PreflightReport,
  ) => Promise<{
    preflight: PreflightReport;
    mark: (manifests: AppManifests) => AppManifests;
  }>;
}

/** Whether the caller may read the app once this owner has it; set by the authorizing decorator alone. */
export type OwnerFilter = (owner: string) => boolean;

/** Whether the caller may create apps there; set by the authorizing decorator alone. */
export type NamespaceFilter = (cluster: string, namespace: string) => boolean;

/**
 * Creates and deletes apps. What keeps an app from being created, and a write
 * that fails, are results; all else are errors of `@backstage/errors`.
 */
export interface AppCreationService {
  /** Where apps may be created, and of what the choices consist. */
  createOptions(
    request: {
      creatable?: NamespaceFilter;
      /** Namespaces that the permission policy mentions for the caller. */
      permitted?: string[];
    },
    call: CreationCall,
  ): Promise<CreateOptionsView>;

  /** Everything that keeps the app from being created. Writes nothing. */
  preflight(
    asked: UnparsedAppRequest,
    call: CreationCall,
  ): Promise<PreflightReport>;

  /** Brings the app to what is asked for. */
  create(
    asked: UnparsedAppRequest & { dryRun: boolean },
    call: CreationCall,
  ): Promise<CreateAppResult>;

  /** Deletes an app that was created here. */
  delete(
    request: DeleteAppRequest & { dryRun: boolean },
    call: CreationCall,
  ): Promise<DeleteAppResult>;

  /** What `consul members` prints in a pod of an app that was created here. */
  consulMembers(ref: AppRef, call: CreationCall): Promise<ConsulMembersView>;

  /** Who votes in a Consul cluster that was created here, as one of its pods has it. */
  consulVoters(ref: AppRef, call: CreationCall): Promise<ConsulVotersView>;
}
