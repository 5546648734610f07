import {
  BackstageCredentials,
  BackstageUserPrincipal,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import {
  AuthorizeResult,
  PolicyDecision,
  ResourcePermission,
} from '@backstage/plugin-permission-common';
import {
  AccessView,
  ANNOTATION_CREATED_BY,
  AppRef,
  RESOURCE_TYPE_STATEFUL_APP,
  statefulAppsAppCreatePermission,
  statefulAppsAppReadPermission,
  statefulAppsPermissions,
} from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  formatAppName,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import { CallOptions } from '../lib/http';
import { AppStore } from '../status/AppStore';
import { Recreations } from '../status/Recreations';
import { AccessControl } from './AccessControl';
import { AppMatcher } from './AppType';
import { decide } from './decide';
import { AppOwners, OwnedApp } from './owners';

/** A permission that is evaluated per app. */
export type AppPermission = ResourcePermission<
  typeof RESOURCE_TYPE_STATEFUL_APP
>;

const VERBS: Readonly<Record<string, string>> = {
  'stateful-apps.snapshot.download': 'download the data of',
  'stateful-apps.backup.create': 'back up',
  'stateful-apps.backup.restore': 'restore',
  'stateful-apps.backup.rehearse': 'rehearse a restore of',
};

/** Stands for the UID of any StatefulSet but the present one. */
export const EARLIER_APP = 'earlier';

/** Whether the caller is the user who created the app. */
export function isCreatorOf(
  set: StatefulSetFacts | undefined,
  { principal }: BackstageCredentials,
): boolean {
  const { type, userEntityRef } = principal as BackstageUserPrincipal;
  return (
    type === 'user' &&
    userEntityRef.toLowerCase() === set?.annotations[ANNOTATION_CREATED_BY]
  );
}

/** What callers may do with the apps that are watched. */
export class AppAuthorizer {
  constructor(
    private readonly options: {
      permissions: PermissionsService;
      matches: AppMatcher;
      owners: AppOwners;
      store: AppStore;
      recreations?: Pick<Recreations, 'absentApp'>;
      control?: AccessControl;
    },
  ) {}

  /** The check of a route that reads one app. */
  readonly requireRead = ({ ref }: { ref: AppRef }, call: CallOptions) =>
    this.require(statefulAppsAppReadPermission, ref, call.credentials);

  /** The check of a route that lists what belongs to apps. It filters, and refuses nobody. */
  readonly readableApps = (_input: unknown, call: CallOptions) =>
    this.matcher(statefulAppsAppReadPermission, call.credentials);

  /** @throws NotAllowedError that names the permission. */
  async require(
    permission: AppPermission,
    ref: AppRef,
    credentials: BackstageCredentials,
  ): Promise<void> {
    const refusal = await this.refusalOf(permission, ref, credentials);
    if (refusal !== undefined) throw new NotAllowedError(refusal);
  }

  /**
   * The error message if the caller is denied, otherwise `undefined`.
   *
   * @param setUid - the target StatefulSet, if it can be an earlier one of the
   * same name. Owning the current StatefulSet gives no access to an earlier
   * one.
   */
  async refusalOf(
    permission: AppPermission,
    ref: AppRef,
    credentials: BackstageCredentials,
    setUid?: string,
  ): Promise<string | undefined> {
    const decision = await this.decide(permission, credentials);
    const isConditional = decision.result === AuthorizeResult.CONDITIONAL;
    const record = isConditional
      ? await this.#appOf(ref)
      : this.options.store.get(ref);
    if (isConditional) await this.options.owners.load([record]);
    const isEarlier =
      record && setUid !== undefined && appUidOf(record.statefulSet) !== setUid;
    // A missing app is treated as unowned, so the response does not reveal
    // whether it exists.
    const owners = isEarlier ? [] : this.options.owners.of(record);
    if (this.options.matches(decision, { ref, owners })) return undefined;
    const verb =
      VERBS[permission.name] ??
      (permission.attributes.action === 'read' ? 'read' : 'repair');
    const name = formatAppName(ref);
    const then = isEarlier ? ' as it was before it was recreated' : '';
    return `Permission denied: cannot ${verb} ${name}${then}. Ask your Backstage administrator for the permission ${permission.name} on this app.${this.hint(permission, credentials)}${
      isConditional &&
      !isEarlier &&
      permission !== statefulAppsAppReadPermission
        ? await this.nameOwners(ref, credentials)
        : ''
    }`;
  }

  /** A sentence to append to a refusal. Empty unless the caller may read the app, which it would reveal. */
  async nameOwners(
    ref: AppRef,
    credentials: BackstageCredentials,
  ): Promise<string> {
    const record = this.options.store.get(ref);
    if (
      !record ||
      (await this.refusalOf(statefulAppsAppReadPermission, ref, credentials))
    )
      return '';
    await this.options.owners.load([record]);
    const owners = [...new Set(this.options.owners.of(record))];
    return owners.length > 0
      ? ` The app belongs to ${owners.join(' and ')}.`
      : ' The app has no owner.';
  }

  get adminGroups(): readonly string[] {
    return this.options.control?.adminGroups ?? [];
  }

  /** What the access rules require for a permission, as a sentence to append. */
  hint(permission: AppPermission, credentials: BackstageCredentials): string {
    return this.options.control?.hint(permission.name, credentials) ?? '';
  }

  /** The caller's permissions on one app or, without `ref`, on all apps. */
  async accessOf(
    ref: AppRef | undefined,
    credentials: BackstageCredentials,
  ): Promise<AccessView> {
    if (ref)
      await this.require(statefulAppsAppReadPermission, ref, credentials);
    const record = ref && (await this.#appOf(ref));
    await this.options.owners.load([record]);
    const owners = this.options.owners.of(record);
    const names = await Promise.all(
      statefulAppsPermissions.map(async permission => {
        const decision = await this.decide(permission, credentials);
        // Creation is decided by the namespace alone, also for an existing app.
        const isCreation = permission === statefulAppsAppCreatePermission;
        const isAllowed = ref
          ? this.options.matches(decision, {
              ref,
              owners: isCreation ? [] : owners,
            })
          : decision.result === AuthorizeResult.ALLOW;
        return isAllowed ? [permission.name] : [];
      }),
    );
    const ownersFrom = record && this.options.owners.derivedFrom(record);
    const isCreator = isCreatorOf(record?.statefulSet, credentials);
    return {
      permissions: names.flat(),
      ownersFrom,
      missingOwners: record && (await this.options.owners.missingOf(record)),
      ...(isCreator && { isCreator }),
      ...(record &&
        owners.length === 0 && {
          whyUnowned:
            this.options.owners.whyUnowned(record) ??
            "its StatefulSet names no entity or owner, and an entity's own annotation or label selector gives no ownership",
        }),
    };
  }

  /**
   * Which StatefulSets of this name the caller may read. Owning the
   * present StatefulSet gives no access to the history of an earlier one.
   */
  async readableSets(
    ref: AppRef,
    credentials: BackstageCredentials,
  ): Promise<{ readsEarlier: boolean; present?: StatefulSetFacts }> {
    const matches = await this.matcher(
      statefulAppsAppReadPermission,
      credentials,
    );
    return {
      readsEarlier: matches({ ref, owners: [] }),
      present: (await this.#appOf(ref))?.statefulSet,
    };
  }

  /**
   * Queries the policy once, and returns a matcher for apps whose owners are
   * already known.
   */
  async matcher(
    permission: AppPermission,
    credentials: BackstageCredentials,
  ): Promise<(app: AppResource) => boolean> {
    const decision = await this.decide(permission, credentials);
    return app => this.options.matches(decision, app);
  }

  /** The policy's decision, narrowed by the access rules. Every check uses this method. */
  async decide(
    permission: AppPermission,
    credentials: BackstageCredentials,
  ): Promise<PolicyDecision> {
    const { permissions, control } = this.options;
    return decide({ permissions, control }, permission, credentials);
  }

  /** An app keeps its owners while an operation recreates its StatefulSet. */
  async #appOf(ref: AppRef): Promise<OwnedApp | undefined> {
    return (
      this.options.store.get(ref) ?? this.options.recreations?.absentApp(ref)
    );
  }
}
