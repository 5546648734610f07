import { asRecord } from '../lib/json';
import { AppRef } from '../model';
import {
  matchesNamespace,
  namespaceEntryType,
  parseNamespaceList,
} from './namespaces';
import { quoteValue, splitList } from './text';

/** Who may create apps where. An absent list does not restrict. */
interface CreateRule {
  groups?: string[];
  clusters?: string[];
  namespaces: string[];
}

/** `statefulApps.access`, with groups as entity references. @internal */
export interface AccessRules {
  /** Set if the section or its administrators cannot be read. Users can then only view. */
  isUnreadable?: true;
  adminGroups: string[];
  create: CreateRule[];
  /** Where each service token may write and read logs. */
  services: Array<Omit<CreateRule, 'groups'> & { subjects: string[] }>;
  /** Set if a rule in `services` is ignored. It may have been meant for any token. */
  hasInvalidService?: true;
}

/** One entry of `statefulApps.ownership.namespaces`. @internal */
export interface NamespaceOwners {
  cluster?: string;
  /** A name or a pattern. */
  namespace: string;
  owners: string[];
}

type Report = (problem: string) => void;

const GROUP = /^(?:(group|user):)?(?:([\w.-]+)\/)?([\w.@+-]+)$/;

function parseGroups(value: unknown, at: string, report?: Report): string[] {
  const items =
    typeof value === 'string' ? splitList(value) : [value ?? []].flat();
  return items.flatMap(item => {
    const text = typeof item === 'string' ? item : JSON.stringify(item);
    const [, kind = 'group', namespace = 'default', name] =
      GROUP.exec(text.trim().toLowerCase()) ?? [];
    if (name) return `${kind}:${namespace}/${name}`;
    report?.(
      `${at}: ${quoteValue(text)} is ignored, because it is not a group. Write it as group:<namespace>/<name>.`,
    );
    return [];
  });
}

/** The value of `statefulApps.access` that leaves every decision to the permission policy. */
const POLICY_ONLY = 'policy';

/**
 * Reads `statefulApps.access`; `undefined` if it is absent or `policy`. A mistake grants
 * nothing, and leaves the other rules in force.
 *
 * @internal
 */
export function parseAccessRules(
  value: unknown,
  report?: Report,
): AccessRules | undefined {
  if ((value ?? POLICY_ONLY) === POLICY_ONLY) return undefined;
  const access = asRecord(value) ?? {};
  const names = (list: unknown) =>
    [list].flat().map(name => String(name).trim());
  const rulesOf = (key: string, who: string) =>
    [access[key] ?? []].flat().flatMap((item, index) => {
      const at = `statefulApps.access.${key}[${index}]`;
      const {
        [who]: callers,
        clusters,
        namespaces,
        ...unknown
      } = asRecord(item) ?? {};
      // A misspelt key or an unset variable must not open the rule to everyone.
      if (!callers || !namespaces || Object.keys(unknown).length > 0) {
        report?.(
          `${at} is ignored. A rule requires ${who}${who === 'groups' ? " ('*' for all users)" : ''} and namespaces, and may have clusters.`,
        );
        return [];
      }
      const place = {
        clusters: clusters === undefined ? undefined : names(clusters),
        namespaces: parseNamespaceList(namespaces),
      };
      return { at, callers, place };
    });
  const adminGroups = parseGroups(
    access.adminGroups,
    'statefulApps.access.adminGroups',
    report,
  );
  const isUnreadable =
    !asRecord(value) ||
    (adminGroups.length === 0 && [access.adminGroups ?? []].flat().length > 0);
  const services = rulesOf('services', 'subjects');
  const hasInvalidService =
    services.length < [access.services ?? []].flat().length;
  return {
    ...(isUnreadable && { isUnreadable }),
    ...(hasInvalidService && { hasInvalidService }),
    adminGroups,
    create: rulesOf('create', 'groups').map(({ at, callers, place }) => ({
      groups: names(callers).includes('*')
        ? undefined
        : parseGroups(callers, `${at}.groups`, report),
      ...place,
    })),
    services: services.map(({ callers, place }) => ({
      subjects: names(callers),
      ...place,
    })),
  };
}

/** Reads `statefulApps.ownership.namespaces`, the most specific entry first. @internal */
export function parseNamespaceOwners(
  value: unknown,
  report?: Report,
): NamespaceOwners[] {
  const at = 'statefulApps.ownership.namespaces';
  const map = asRecord(value ?? {});
  if (!map)
    report?.(
      `${at} is ignored. It must map namespaces to groups, such as { shop: team-shop }.`,
    );
  const entries = Object.entries(map ?? {}).flatMap(([key, groups]) => {
    // A cluster's name may contain slashes.
    const slash = key.lastIndexOf('/');
    const cluster = slash < 0 ? undefined : key.slice(0, slash).trim();
    const namespace = key
      .slice(slash + 1)
      .trim()
      .toLowerCase();
    if (namespaceEntryType(namespace) !== 'invalid') {
      return { cluster, namespace, owners: parseGroups(groups, at, report) };
    }
    report?.(
      `${at}: ${quoteValue(key)} is ignored, because it is not a namespace name or a pattern such as team-*.`,
    );
    return [];
  });
  return entries.sort(
    (a, b) =>
      Number(a.namespace.includes('*')) - Number(b.namespace.includes('*')) ||
      b.namespace.length - a.namespace.length ||
      Number(!a.cluster) - Number(!b.cluster),
  );
}

/** The owners of an app's namespace; `undefined` if no entry matches. @internal */
export function ownersOfNamespace(
  entries: readonly NamespaceOwners[],
  ref: AppRef,
): string[] | undefined {
  return entries.find(
    ({ cluster = ref.cluster, namespace }) =>
      cluster === ref.cluster && matchesNamespace([namespace], ref.namespace),
  )?.owners;
}

/** Whether a token reads logs only where its rules apply. A mistake never lifts that limit. */
export function limitsLogsOf(rules: AccessRules, subject: string): boolean {
  return (
    rules.isUnreadable ||
    rules.hasInvalidService ||
    rules.services.some(it => it.subjects.includes(subject))
  );
}

/** Downloads are not among these: a backup has all data and tokens of an app. */
const OWNER_PERMISSIONS = [
  'stateful-apps.diagnostics.read',
  'stateful-apps.app.delete',
  'stateful-apps.repair.execute',
  'stateful-apps.backup.create',
  'stateful-apps.backup.restore',
  'stateful-apps.backup.rehearse',
];

/**
 * The apps on which the rules let a user have a permission other than viewing:
 * all, their own, or those that a list of rules covers, which may be empty.
 *
 * @param claims - the user's and their groups' references, in lower case.
 * @param inherited - the same with the groups above them, which make nobody an administrator.
 * @internal
 */
export function accessScope(
  { adminGroups, create, isUnreadable }: AccessRules,
  permission: string,
  claims: readonly string[],
  inherited = claims,
): 'all' | 'owned' | AccessRules['create'] {
  if (isUnreadable) return [];
  if (adminGroups.some(it => claims.includes(it))) return 'all';
  if (OWNER_PERMISSIONS.includes(permission)) return 'owned';
  if (permission === 'stateful-apps.app.create') {
    return create.filter(
      ({ groups }) => !groups || groups.some(it => inherited.includes(it)),
    );
  }
  // The setup check is what reports that there is no administrator.
  return permission === 'stateful-apps.setup.check' && adminGroups.length === 0
    ? 'all'
    : [];
}
