import { NotAllowedError } from '@backstage/errors';
import {
  AuthorizeResult,
  PermissionCondition,
  PermissionCriteria,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  AppRef,
  statefulAppsAppCreatePermission,
  statefulAppsAppDeletePermission,
  statefulAppsAppReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  formatAppName,
  matchesNamespace,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Ownership } from '@stateful-apps/engine/create';
import { AppAuthorizer, AppPermission } from '../auth/AppAuthorizer';
import { AppMatcher } from '../auth/AppType';
import { callerOf } from '../auth/callers';
import { AppOwners } from '../auth/owners';
import { CallOptions } from '../lib/http';
import { AppStore } from '../status/AppStore';
import { CreateAdmission } from './CreateAdmission';
import { NamespaceFilter, UnparsedAppRequest } from './requests';
import { CreateSettings } from './settings';

/**
 * The namespaces that a policy's conditions mention. The form offers those that
 * match a configured pattern and that the decision allows, even if they are empty.
 */
export function namespacesInDecision(decision: PolicyDecision): string[] {
  return decision.result === AuthorizeResult.CONDITIONAL
    ? namespacesIn(decision.conditions)
    : [];
}

function namespacesIn(
  criteria: PermissionCriteria<PermissionCondition>,
): string[] {
  if ('allOf' in criteria) return criteria.allOf.flatMap(namespacesIn);
  if ('anyOf' in criteria) return criteria.anyOf.flatMap(namespacesIn);
  if ('not' in criteria) return [];
  const namespaces = criteria.params?.namespaces;
  return Array.isArray(namespaces) ? namespaces.map(String) : [];
}

/**
 * Checks permissions for creating and deleting apps. Refuses everyone if
 * creation is disabled, or if the permission framework is, because it would
 * then allow everything.
 */
export class CreationAccess {
  constructor(
    private readonly options: {
      settings: CreateSettings;
      authorizer: AppAuthorizer;
      matches: AppMatcher;
      owners: AppOwners;
      store: AppStore;
      admission: CreateAdmission;
      /** The ownership of the objects that a deleted StatefulSet left behind. */
      ownershipOfLeft: (ref: AppRef) => Promise<Ownership | undefined>;
    },
  ) {}

  /** Where the caller may create apps. Absent if creation is disabled. */
  readonly namespaces = async (
    _input: unknown,
    { credentials }: CallOptions,
  ) => {
    const { settings, authorizer, matches } = this.options;
    if (settings.off) return undefined;
    const permission = statefulAppsAppCreatePermission;
    const decision = await authorizer.decide(permission, credentials);
    const creatable: NamespaceFilter = (cluster, namespace) =>
      matches(decision, { ref: { cluster, namespace, name: '' }, owners: [] });
    const refusal = `Permission denied: your ${permission.name} permission covers none of the clusters and namespaces in which apps can be created. Ask your Backstage administrator for access.${authorizer.hint(permission, credentials)}`;
    return { creatable, permitted: namespacesInDecision(decision), refusal };
  };

  /** Returns what limits the caller among existing objects. */
  readonly requireCreate = async (
    { ref }: { ref: AppRef },
    call: CallOptions,
  ): Promise<Pick<UnparsedAppRequest, 'readable' | 'admit'>> => {
    const { authorizer, admission } = this.options;
    const { credentials } = call;
    await this.#requireNamespace(ref, call);
    const mayRead = await authorizer.matcher(
      statefulAppsAppReadPermission,
      credentials,
    );
    const user = callerOf(credentials).toLowerCase();
    return {
      readable: owner => mayRead({ ref, owners: [owner] }),
      admit: (facts, report) =>
        admission.admit(facts, report, { user, credentials }),
    };
  };

  readonly requireDelete = ({ ref }: { ref: AppRef }, call: CallOptions) =>
    this.#require(statefulAppsAppDeletePermission, ref, call, () =>
      this.#ownersOf(ref),
    );

  /** A query uses the create credential and reveals app data, so it requires both permissions. */
  readonly requireQuery = async (
    { ref }: { ref: AppRef },
    call: CallOptions,
  ) => {
    await this.#requireNamespace(ref, call);
    await this.#require(statefulAppsAppReadPermission, ref, call, () =>
      this.#ownersOf(ref),
    );
  };

  /** Creation is decided by cluster and namespace. `CreateAdmission` protects apps that exist. */
  #requireNamespace(ref: AppRef, call: CallOptions): Promise<void> {
    return this.#require(statefulAppsAppCreatePermission, ref, call, () => []);
  }

  /**
   * @param owners - called only for a conditional decision.
   * @throws NotAllowedError that names the permission.
   */
  async #require(
    permission: AppPermission,
    ref: AppRef,
    call: CallOptions,
    owners: () => string[] | Promise<string[]>,
  ): Promise<void> {
    const { authorizer, settings } = this.options;
    if (settings.off) throw new NotAllowedError(settings.off);
    const decision = await authorizer.decide(permission, call.credentials);
    const conditional = decision.result === AuthorizeResult.CONDITIONAL;
    const resource = { ref, owners: conditional ? await owners() : [] };
    if (this.options.matches(decision, resource)) return;
    const { action } = permission.attributes;
    throw new NotAllowedError(
      `Permission denied: cannot ${action} ${formatAppName(ref)}. Ask your Backstage administrator for the permission ${permission.name} on this app.${authorizer.hint(permission, call.credentials)}${
        action === 'delete'
          ? await authorizer.nameOwners(ref, call.credentials)
          : ''
      }`,
    );
  }

  async #ownersOf(ref: AppRef): Promise<string[]> {
    const { store, owners, settings } = this.options;
    const record = store.get(ref);
    if (record) {
      await owners.load([record]);
      return owners.of(record);
    }
    const { namespaces = [] } = settings.clusters.get(ref.cluster) ?? {};
    // Apps cannot be created in other namespaces, so the cluster is not
    // queried.
    if (!matchesNamespace(namespaces, ref.namespace)) return [];
    return owners.ofLeftovers(ref, await this.options.ownershipOfLeft(ref));
  }
}
