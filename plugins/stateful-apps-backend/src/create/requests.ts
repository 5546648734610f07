import {
  AppManifests,
  CreateAppRequest,
  PreflightReport,
} from '@stateful-apps/backstage-plugin-common';
import { AppSubject, PreflightFacts } from '@stateful-apps/engine/create';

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
   * Decides what the caller may do with existing objects. It comes from
   * `CreationAccess`.
   */
  admit?: (
    facts: PreflightFacts,
    preflight: PreflightReport,
  ) => Promise<{
    preflight: PreflightReport;
    mark: (manifests: AppManifests) => AppManifests;
  }>;
}

/** Whether the caller could read the app under this owner. */
export type OwnerFilter = (owner: string) => boolean;

/** Whether the caller may create apps in a namespace. */
export type NamespaceFilter = (cluster: string, namespace: string) => boolean;
