import { AuthService } from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  AppRef,
  ConsulMembersView,
  ConsulVotersView,
  CreateAppResult,
  CreateOptionsView,
  DeleteAppRequest,
  DeleteAppResult,
  matchesNamespace,
  Ownership,
  PreflightReport,
  statefulAppsAppCreatePermission,
  statefulAppsAppDeletePermission,
  statefulAppsAppReadPermission,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppCreator,
  AskedApp,
  CreateSettings,
  CreatorCall,
  OwnerFilter,
} from '../create';
import { namespacesInDecision } from '../create/settings';
import { AppStore } from '../state';
import { AppOwners } from './AppOwners';
import { AppPermission, AppRights } from './AppRights';
import { CreateAdmission } from './CreateAdmission';
import { AppMatcher } from './registerApps';

/**
 * Lets users create and delete apps where they may, and nobody else. Where
 * creating is switched off, or the permission framework is, nobody may: that
 * framework would allow everything.
 */
export class AuthorizedAppCreator implements AppCreator {
  readonly #inner: AppCreator;
  readonly #settings: CreateSettings;
  readonly #auth: AuthService;
  readonly #rights: AppRights;
  readonly #matches: AppMatcher;
  readonly #owners: AppOwners;
  readonly #store: AppStore;
  readonly #admission: CreateAdmission;
  readonly #ownershipOfLeft: (ref: AppRef) => Promise<Ownership | undefined>;

  constructor(options: {
    inner: AppCreator;
    settings: CreateSettings;
    auth: AuthService;
    rights: AppRights;
    matches: AppMatcher;
    owners: AppOwners;
    store: AppStore;
    admission: CreateAdmission;
    /** To whom what is left of an app belongs whose StatefulSet is gone. */
    ownershipOfLeft: (ref: AppRef) => Promise<Ownership | undefined>;
  }) {
    this.#inner = options.inner;
    this.#settings = options.settings;
    this.#auth = options.auth;
    this.#rights = options.rights;
    this.#matches = options.matches;
    this.#owners = options.owners;
    this.#store = options.store;
    this.#admission = options.admission;
    this.#ownershipOfLeft = options.ownershipOfLeft;
  }

  async createOptions(
    request: object,
    call: CreatorCall,
  ): Promise<CreateOptionsView> {
    const { off } = this.#settings;
    if (off) return { clusters: [], message: off };
    this.#requireUser(call);
    const permission = statefulAppsAppCreatePermission;
    const decision = await this.#rights.decide(permission, call.credentials);
    const creatable = (cluster: string, namespace: string) =>
      this.#matches(decision, {
        ref: { cluster, namespace, name: '' },
        owners: [],
      });
    const view = await this.#inner.createOptions(
      { ...request, creatable, permitted: namespacesInDecision(decision) },
      call,
    );
    if (view.clusters.length > 0 || view.message) return view;
    const message = `You may create apps in none of the clusters and namespaces that are set up for it: the permission ${permission.name} covers none. Ask those who look after this Backstage for it.`;
    return { ...view, message };
  }

  async preflight(
    asked: AskedApp,
    call: CreatorCall,
  ): Promise<PreflightReport> {
    await this.#requireCreate(asked.ref, call);
    const readable = await this.#readable(asked.ref, call);
    const admit = this.#admit(call);
    return this.#inner.preflight({ ...asked, readable, admit }, call);
  }

  async create(
    asked: AskedApp & { dryRun: boolean },
    call: CreatorCall,
  ): Promise<CreateAppResult> {
    await this.#requireCreate(asked.ref, call);
    const readable = await this.#readable(asked.ref, call);
    const admit = this.#admit(call);
    return this.#inner.create({ ...asked, readable, admit }, call);
  }

  async delete(
    request: DeleteAppRequest & { dryRun: boolean },
    call: CreatorCall,
  ): Promise<DeleteAppResult> {
    this.#requireOn(call);
    const { ref } = request;
    await this.#require(statefulAppsAppDeletePermission, ref, call, () =>
      this.#ownersOf(ref),
    );
    return this.#inner.delete(request, call);
  }

  async consulMembers(
    ref: AppRef,
    call: CreatorCall,
  ): Promise<ConsulMembersView> {
    await this.#requireAsk(ref, call);
    return this.#inner.consulMembers(ref, call);
  }

  async consulVoters(
    ref: AppRef,
    call: CreatorCall,
  ): Promise<ConsulVotersView> {
    await this.#requireAsk(ref, call);
    return this.#inner.consulVoters(ref, call);
  }

  /** Pods are asked with the credential that creates, and answer what reading would. */
  async #requireAsk(ref: AppRef, call: CreatorCall): Promise<void> {
    await this.#requireCreate(ref, call);
    await this.#require(statefulAppsAppReadPermission, ref, call, () =>
      this.#ownersOf(ref),
    );
  }

  async #requireCreate(ref: AppRef, call: CreatorCall): Promise<void> {
    this.#requireOn(call);
    // Decided by cluster and namespace. `CreateAdmission` protects apps that exist.
    await this.#require(statefulAppsAppCreatePermission, ref, call, () => []);
  }

  #admit(call: CreatorCall): AskedApp['admit'] {
    const user = this.#requireUser(call).toLowerCase();
    const { credentials } = call;
    return (facts, report) =>
      this.#admission.admit(facts, report, { user, credentials });
  }

  async #readable(
    ref: AppRef,
    { credentials }: CreatorCall,
  ): Promise<OwnerFilter> {
    const permission = statefulAppsAppReadPermission;
    const decision = await this.#rights.decide(permission, credentials);
    return owner => this.#matches(decision, { ref, owners: [owner] });
  }

  #requireOn(call: CreatorCall): void {
    const { off } = this.#settings;
    if (off) throw new NotAllowedError(off);
    this.#requireUser(call);
  }

  /** Returns the user's entity reference. Policies are never asked about services, which may do everything. */
  #requireUser({ credentials }: CreatorCall): string {
    if (this.#auth.isPrincipal(credentials, 'user')) {
      return credentials.principal.userEntityRef;
    }
    throw new NotAllowedError(
      'Apps are created and deleted in the name of a user; call with the credentials of the user who asks for it.',
    );
  }

  /**
   * @param owners - asked only where the decision hangs on it.
   * @throws NotAllowedError that names the permission.
   */
  async #require(
    permission: AppPermission,
    ref: AppRef,
    call: CreatorCall,
    owners: () => string[] | Promise<string[]>,
  ): Promise<void> {
    const decision = await this.#rights.decide(permission, call.credentials);
    const conditional = decision.result === AuthorizeResult.CONDITIONAL;
    const resource = { ref, owners: conditional ? await owners() : [] };
    if (this.#matches(decision, resource)) return;
    const { action } = permission.attributes;
    throw new NotAllowedError(
      `You may not ${action} ${stringifyAppRef(ref)}: the permission ${
        permission.name
      } does not cover it. Ask those who look after this Backstage for it.`,
    );
  }

  async #ownersOf(ref: AppRef): Promise<string[]> {
    const record = this.#store.get(ref);
    if (record) {
      await this.#owners.load([record]);
      return this.#owners.of(record);
    }
    const { namespaces = [] } = this.#settings.clusters.get(ref.cluster) ?? {};
    // Elsewhere nothing was created, and nothing is asked.
    if (!matchesNamespace(namespaces, ref.namespace)) return [];
    return this.#owners.ofLeft(ref, await this.#ownershipOfLeft(ref));
  }
}
