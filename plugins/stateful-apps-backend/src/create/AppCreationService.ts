import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppManifests,
  AppRef,
  ConsulMembersView,
  ConsulVotersView,
  CreateAppRequest,
  CreateAppResult,
  CreateOptionsView,
  DeleteAppRequest,
  DeleteAppResult,
  PreflightReport,
} from '@stateful-apps/backstage-plugin-common';
import { AppSubject, PreflightFacts } from '@stateful-apps/engine/create';
import { Request } from 'express';

/** The caller of a creation or deletion. */
export interface CreationCall {
  credentials: BackstageCredentials;
  /** For the audit log. */
  request?: Request;
  /** Stops before the next write. A write in flight is awaited. */
  signal?: AbortSignal;
}

/** A request to create an app, of which only the subject has been parsed. */
export interface UnparsedAppRequest extends AppSubject {
  /**
   * Parses the whole request. Call it only after authorization.
   *
   * @throws InputError that lists every invalid field.
   */
  read: () => CreateAppRequest;
  readable?: OwnerFilter;
  /**
   * Decides what the caller may do with existing objects. Only the authorizing
   * decorator sets it.
   */
  admit?: (
    facts: PreflightFacts,
    preflight: PreflightReport,
  ) => Promise<{
    preflight: PreflightReport;
    mark: (manifests: AppManifests) => AppManifests;
  }>;
}

/**
 * Whether the caller could read the app under this owner. Only the authorizing
 * decorator sets it.
 */
export type OwnerFilter = (owner: string) => boolean;

/**
 * Whether the caller may create apps in a namespace. Only the authorizing
 * decorator sets it.
 */
export type NamespaceFilter = (cluster: string, namespace: string) => boolean;

/**
 * Creates and deletes apps. Preflight refusals and failed writes are results.
 * All other failures are errors of `@backstage/errors`.
 */
export interface AppCreationService {
  /** The clusters, namespaces and StorageClasses that the form offers. */
  createOptions(
    request: {
      creatable?: NamespaceFilter;
      /** Namespaces that the permission policy mentions for the caller. */
      permitted?: string[];
    },
    call: CreationCall,
  ): Promise<CreateOptionsView>;

  /** Finds everything that blocks the creation. Writes nothing. */
  preflight(
    asked: UnparsedAppRequest,
    call: CreationCall,
  ): Promise<PreflightReport>;

  /** Creates the app, or updates it to match the request. */
  create(
    asked: UnparsedAppRequest & { dryRun: boolean },
    call: CreationCall,
  ): Promise<CreateAppResult>;

  /** Deletes an app that this plugin created. */
  delete(
    request: DeleteAppRequest & { dryRun: boolean },
    call: CreationCall,
  ): Promise<DeleteAppResult>;

  /**
   * The output of `consul members` in a pod of an app that this plugin created.
   */
  consulMembers(ref: AppRef, call: CreationCall): Promise<ConsulMembersView>;

  /**
   * The voters of a Consul cluster that this plugin created, as one pod reports
   * them.
   */
  consulVoters(ref: AppRef, call: CreationCall): Promise<ConsulVotersView>;
}
