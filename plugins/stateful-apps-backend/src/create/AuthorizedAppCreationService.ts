import { AuthService } from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import {
  AuthorizeResult,
  PermissionCondition,
  PermissionCriteria,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  AppRef,
  ConsulMembersView,
  ConsulVotersView,
  CreateAppResult,
  CreateOptionsView,
  DeleteAppRequest,
  DeleteAppResult,
  PreflightReport,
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
import { AppOwners } from '../auth/owners';
import { AppStore } from '../status/AppStore';
import {
  AppCreationService,
  CreationCall,
  OwnerFilter,
  UnparsedAppRequest,
} from './AppCreationService';
import { CreateAdmission } from './CreateAdmission';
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
export class AuthorizedAppCreationService implements AppCreationService {
  constructor(
    private readonly options: {
      inner: AppCreationService;
      settings: CreateSettings;
      auth: AuthService;
      authorizer: AppAuthorizer;
      matches: AppMatcher;
      owners: AppOwners;
      store: AppStore;
      admission: CreateAdmission;
      /** The ownership of the objects that a deleted StatefulSet left behind. */
      ownershipOfLeft: (ref: AppRef) => Promise<Ownership | undefined>;
    },
  ) {}

  async createOptions(
    request: object,
    call: CreationCall,
  ): Promise<CreateOptionsView> {
    const { settings, authorizer, inner } = this.options;
    const { off, defaultImages } = settings;
    if (off) return { clusters: [], message: off, defaultImages };
    this.#requireUser(call);
    const permission = statefulAppsAppCreatePermission;
    const decision = await authorizer.decide(permission, call.credentials);
    const creatable = (cluster: string, namespace: string) =>
      this.options.matches(decision, {
        ref: { cluster, namespace, name: '' },
        owners: [],
      });
    const view = await inner.createOptions(
      { ...request, creatable, permitted: namespacesInDecision(decision) },
      call,
    );
    if (view.clusters.length > 0 || view.message)
      return { ...view, defaultImages };
    const message = `Permission denied: your ${permission.name} permission covers none of the clusters and namespaces in which apps can be created. Ask your Backstage administrator for access.${authorizer.hint(permission, call.credentials)}`;
    return { ...view, message, defaultImages };
  }

  async preflight(
    appRequest: UnparsedAppRequest,
    call: CreationCall,
  ): Promise<PreflightReport> {
    await this.#requireCreate(appRequest.ref, call);
    const readable = await this.#readable(appRequest.ref, call);
    const admit = this.#admit(call);
    return this.options.inner.preflight(
      { ...appRequest, readable, admit },
      call,
    );
  }

  async create(
    appRequest: UnparsedAppRequest & { dryRun: boolean },
    call: CreationCall,
  ): Promise<CreateAppResult> {
    await this.#requireCreate(appRequest.ref, call);
    const readable = await this.#readable(appRequest.ref, call);
    const admit = this.#admit(call);
    return this.options.inner.create({ ...appRequest, readable, admit }, call);
  }

  async delete(
    request: DeleteAppRequest & { dryRun: boolean },
    call: CreationCall,
  ): Promise<DeleteAppResult> {
    this.#requireEnabled(call);
    const { ref } = request;
    await this.#require(statefulAppsAppDeletePermission, ref, call, () =>
      this.#ownersOf(ref),
    );
    return this.options.inner.delete(request, call);
  }

  async consulMembers(
    ref: AppRef,
    call: CreationCall,
  ): Promise<ConsulMembersView> {
    await this.#requireQueryAccess(ref, call);
    return this.options.inner.consulMembers(ref, call);
  }

  async consulVoters(
    ref: AppRef,
    call: CreationCall,
  ): Promise<ConsulVotersView> {
    await this.#requireQueryAccess(ref, call);
    return this.options.inner.consulVoters(ref, call);
  }

  /**
   * These queries use the create credential and reveal app data, so they
   * require both permissions.
   */
  async #requireQueryAccess(ref: AppRef, call: CreationCall): Promise<void> {
    await this.#requireCreate(ref, call);
    await this.#require(statefulAppsAppReadPermission, ref, call, () =>
      this.#ownersOf(ref),
    );
  }

  async #requireCreate(ref: AppRef, call: CreationCall): Promise<void> {
    this.#requireEnabled(call);
    // Decided by cluster and namespace. `CreateAdmission` protects apps that exist.
    await this.#require(statefulAppsAppCreatePermission, ref, call, () => []);
  }

  #admit(call: CreationCall): UnparsedAppRequest['admit'] {
    const user = this.#requireUser(call).toLowerCase();
    const { credentials } = call;
    return (facts, report) =>
      this.options.admission.admit(facts, report, { user, credentials });
  }

  async #readable(
    ref: AppRef,
    { credentials }: CreationCall,
  ): Promise<OwnerFilter> {
    const permission = statefulAppsAppReadPermission;
    const decision = await this.options.authorizer.decide(
      permission,
      credentials,
    );
    return owner => this.options.matches(decision, { ref, owners: [owner] });
  }

  #requireEnabled(call: CreationCall): void {
    const { off } = this.options.settings;
    if (off) throw new NotAllowedError(off);
    this.#requireUser(call);
  }

  /**
   * Returns the user's entity reference. Services are refused because they
   * bypass the permission policy.
   */
  #requireUser({ credentials }: CreationCall): string {
    if (this.options.auth.isPrincipal(credentials, 'user')) {
      return credentials.principal.userEntityRef;
    }
    throw new NotAllowedError(
      "Only users can create and delete apps. Call the API with the requesting user's credentials.",
    );
  }

  /**
   * @param owners - called only for a conditional decision.
   * @throws NotAllowedError that names the permission.
   */
  async #require(
    permission: AppPermission,
    ref: AppRef,
    call: CreationCall,
    owners: () => string[] | Promise<string[]>,
  ): Promise<void> {
    const { authorizer } = this.options;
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
