import {
  AuthService,
  BackstageCredentials,
  PermissionsService,
  RootConfigService,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import {
  AuthorizeResult,
  PermissionCondition,
  PermissionCriteria,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  RESOURCE_TYPE_STATEFUL_APP,
  statefulAppsAppCreatePermission,
  statefulAppsAppReadPermission,
  statefulAppsDiagnosticsReadPermission,
  statefulAppsHostConfirmPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  AccessRules,
  accessScope,
  CONNECT,
  limitsLogsOf,
  matchesNamespace,
  parseAccessRules,
  summarizeFault,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  AppResource,
  inNamespace,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';
import { SetupFacts } from '@stateful-apps/engine/setup';
import { isUserInPerson, PIPELINE_PERMISSIONS } from './callers';
import { ParentGroups } from './ParentGroups';
import { PolicyDefault, testPolicy } from './testPolicy';

type Criteria = PermissionCriteria<PermissionCondition>;

/** `IN_NAMESPACE` with patterns. Only the access rules use it, so it is not registered. */
export const namespacePatternRule = {
  ...inNamespace,
  name: 'MATCHES_NAMESPACE',
  apply: (
    { ref }: AppResource,
    { namespaces }: { namespaces: string[] },
  ): boolean => matchesNamespace(namespaces, ref.namespace),
};

/** Limits users if no rules are set and the policy may allow by default. */
const IMPLICIT_RULES: AccessRules = {
  adminGroups: [],
  create: [],
  services: [],
};

const IMPLICIT_HINT =
  ' statefulApps.access is not set, and the permission policy did not deny an unknown permission. So only owners operate their apps, and nobody is an administrator. Set statefulApps.access.adminGroups, or set statefulApps.access to policy to leave every decision to the policy.';

function criteriaOf({
  clusters,
  namespaces,
}: AccessRules['create'][number]): Criteria {
  const inNamespaces = {
    resourceType: RESOURCE_TYPE_STATEFUL_APP,
    rule: namespacePatternRule.name,
    params: { namespaces },
  };
  return clusters
    ? { allOf: [inNamespaces, statefulAppsConditions.inCluster({ clusters })] }
    : inNamespaces;
}

function limitTo(
  decision: PolicyDecision,
  [first, ...others]: Criteria[],
): PolicyDecision {
  if (!first) return { result: AuthorizeResult.DENY };
  const allowed: Criteria = { anyOf: [first, ...others] };
  return {
    result: AuthorizeResult.CONDITIONAL,
    pluginId: 'stateful-apps',
    resourceType: RESOURCE_TYPE_STATEFUL_APP,
    conditions:
      decision.result === AuthorizeResult.CONDITIONAL
        ? { allOf: [decision.conditions, allowed] }
        : allowed,
  };
}

/** A policy names the user's own groups as owners, so their ancestors are added there too. */
async function withParents(
  criteria: Criteria,
  parents: ParentGroups,
): Promise<Criteria> {
  const each = (list: Criteria[]) =>
    Promise.all(list.map(it => withParents(it, parents))) as Promise<
      [Criteria, ...Criteria[]]
    >;
  if ('allOf' in criteria) return { allOf: await each(criteria.allOf) };
  if ('anyOf' in criteria) return { anyOf: await each(criteria.anyOf) };
  if ('not' in criteria)
    return { not: await withParents(criteria.not, parents) };
  const claims = criteria.params?.claims;
  return criteria.rule === 'IS_ENTITY_OWNER' && Array.isArray(claims)
    ? {
        ...criteria,
        params: { claims: await parents.withAncestors(claims.map(String)) },
      }
    : criteria;
}

/** Applies `statefulApps.access` to the policy's decisions. */
export class AccessControl {
  readonly #rules?: AccessRules;
  readonly #usesPolicy: boolean;
  readonly #isPolicyOnly: boolean;
  /** One test per request, because a policy can answer differently for each user. */
  readonly #tests = new WeakMap<BackstageCredentials, Promise<PolicyDefault>>();
  /** The callers that the implicit rules limited. */
  readonly #limited = new WeakSet<BackstageCredentials>();

  constructor(
    private readonly options: {
      config: RootConfigService;
      auth: AuthService;
      permissions: PermissionsService;
      userInfo: UserInfoService;
      /** Set if members of child groups act as owners. */
      parents?: ParentGroups;
    },
  ) {
    const { config } = options;
    const access = config.getOptional('statefulApps.access');
    this.#rules = parseAccessRules(access);
    this.#isPolicyOnly = access === 'policy';
    this.#usesPolicy = config.getOptionalBoolean('permission.enabled') === true;
  }

  /** Apart from child groups, never allows what `given` does not. Throws if the user's groups are unknown. */
  async narrow(
    given: PolicyDecision,
    permission: string,
    credentials: BackstageCredentials,
  ): Promise<PolicyDecision> {
    const { auth, parents } = this.options;
    const decision =
      parents && given.result === AuthorizeResult.CONDITIONAL
        ? { ...given, conditions: await withParents(given.conditions, parents) }
        : given;
    if (decision.result === AuthorizeResult.DENY) return decision;
    // Without rules there is no administrator, whatever the policy allows.
    if (
      permission === statefulAppsHostConfirmPermission.name &&
      !(this.#rules && isUserInPerson(credentials))
    )
      return { result: AuthorizeResult.DENY };
    if (auth.isPrincipal(credentials, 'service')) {
      if (!this.#rules) return decision;
      const { subject } = credentials.principal;
      const isLimited =
        permission === statefulAppsDiagnosticsReadPermission.name
          ? limitsLogsOf(this.#rules, subject)
          : PIPELINE_PERMISSIONS.includes(permission);
      if (!isLimited) return decision;
      return limitTo(
        decision,
        this.#rules.services
          .filter(it => it.subjects.includes(subject))
          .map(criteriaOf),
      );
    }
    if (permission === statefulAppsAppReadPermission.name) return decision;
    const rules = this.#rules ?? (await this.#implicitRules(credentials));
    if (!rules) return decision;
    const own = await this.#ownClaims(credentials);
    const claims = (await parents?.withAncestors(own)) ?? own;
    const scope = accessScope(rules, permission, own, claims);
    if (scope === 'all') return decision;
    return limitTo(
      decision,
      scope === 'owned'
        ? [statefulAppsConditions.isEntityOwner({ claims })]
        : scope.map(criteriaOf),
    );
  }

  async #implicitRules(
    credentials: BackstageCredentials,
  ): Promise<AccessRules | undefined> {
    if (!this.#usesPolicy || this.#isPolicyOnly) return undefined;
    if ((await this.#test(credentials)) === 'policy') return undefined;
    this.#limited.add(credentials);
    return IMPLICIT_RULES;
  }

  async #test(credentials: BackstageCredentials): Promise<PolicyDefault> {
    if (!this.#tests.has(credentials))
      this.#tests.set(
        credentials,
        testPolicy(this.options.permissions, credentials),
      );
    const result = await this.#tests.get(credentials)!;
    // A stream keeps its credentials, and must not keep a failure.
    if (result === 'unknown') this.#tests.delete(credentials);
    return result;
  }

  get adminGroups(): readonly string[] {
    return this.#rules?.adminGroups ?? [];
  }

  /** The owners that a caller acts as. A service owns nothing. */
  async ownerClaims(credentials: BackstageCredentials): Promise<string[]> {
    const own = await this.#ownClaims(credentials);
    return this.options.parents?.withAncestors(own) ?? own;
  }

  async #ownClaims(credentials: BackstageCredentials): Promise<string[]> {
    const { auth, userInfo } = this.options;
    if (!auth.isPrincipal(credentials, 'user')) return [];
    const { userEntityRef, ownershipEntityRefs } =
      await userInfo.getUserInfo(credentials);
    return [userEntityRef, ...ownershipEntityRefs].map(it => it.toLowerCase());
  }

  /** A sentence to append to a refusal, because granting the permission in the policy may not be enough. */
  hint(permission: string, credentials: BackstageCredentials): string {
    if (permission === statefulAppsAppReadPermission.name) return '';
    if (!this.#rules)
      return this.#limited.has(credentials) ? IMPLICIT_HINT : '';
    if (this.#rules.isUnreadable) return ` ${summarizeFault('access')}`;
    if (this.options.auth.isPrincipal(credentials, 'service'))
      return ` It also requires a rule for the subject ${credentials.principal.subject} and this namespace in statefulApps.access.services.`;
    if (permission === statefulAppsAppCreatePermission.name)
      return ` It also requires a rule for your group and this namespace in statefulApps.access.create: "${CONNECT} --add --creators <group>=<namespace> --write".`;
    return accessScope(this.#rules, permission, []) === 'owned'
      ? " statefulApps.access limits it to the app's owners and to administrators."
      : ' It also requires a group in statefulApps.access.adminGroups.';
  }

  /** What restricts users, as far as this caller's decisions show. Never rejects. */
  async describe(
    credentials: BackstageCredentials,
  ): Promise<NonNullable<SetupFacts['access']>> {
    if (!this.#usesPolicy) return { type: 'disabled' };
    if (this.#rules)
      return { type: 'rules', adminGroups: this.#rules.adminGroups };
    if (this.options.auth.isPrincipal(credentials, 'service'))
      return { type: 'service' };
    const type = await this.#test(credentials);
    return { type, isPolicyOnly: this.#isPolicyOnly };
  }
}
