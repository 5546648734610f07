import {
  DisruptionBudgetFacts,
  matchesLabels,
  PodFacts,
  RoleView,
  ServiceFacts,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { isReady } from '../identityState';
import { assessPatroni } from './patroni';
import { coveringBudgets, maySelect, selects, servicesOf } from './selectors';
import { servingElsewhere } from './siblings';

/** The labels by which well-known apps mark their primary. */
const PRIMARY_LABELS: ReadonlyMap<string, readonly string[]> = new Map([
  ['role', ['master', 'primary', 'standby_leader', 'standby-leader']],
  ['spilo-role', ['master', 'primary']],
  ['postgres-operator.crunchydata.com/role', ['master']],
  ['vault-active', ['true']],
  ['openbao-active', ['true']],
  ['redis-role', ['master']],
  ['redisfailovers-role', ['master']],
  ['isMaster', ['true']],
  ['mysql.percona.com/primary', ['true']],
  ['k8s.mariadb.com/role', ['primary']],
]);

/** Kubernetes adds these to each pod. */
const PER_POD =
  /^(?:controller-revision-hash$|(?:statefulset|apps|topology)\.kubernetes\.io\/)/;

const POD_NAME_KEYS = [
  'statefulset.kubernetes.io/pod-name',
  'apps.kubernetes.io/pod-index',
];

function isRoleKey({ set }: AssessContext, key: string): boolean {
  return !Object.hasOwn(set.templateLabels, key) && !PER_POD.test(key);
}

function labelRole(
  context: AssessContext,
  { labels }: PodFacts,
): RoleView | undefined {
  const added = Object.keys(labels).filter(key => isRoleKey(context, key));
  if (added.length === 0) return undefined;
  if (added.some(key => PRIMARY_LABELS.get(key)?.includes(labels[key])))
    return { name: 'primary', isPrimary: true };
  const selected = [
    ...servicesOf(context).flatMap(it =>
      maySelect(it.selector, context.set) ? Object.keys(it.selector) : [],
    ),
    ...coveringBudgets(context).flatMap(it => [
      ...Object.keys(it.matchLabels),
      ...(it.matchExpressions ?? []).map(({ key }) => key),
    ]),
  ];
  const name = added
    .filter(key => PRIMARY_LABELS.has(key) || selected.includes(key))
    .map(key =>
      labels[key] === 'replica' ? 'replica' : `${key}=${labels[key]}`,
    )
    .join(', ');
  return name ? { name } : undefined;
}

/** A replica's role. Patroni's annotation outranks labels, which can be stale. */
export function roleOf(
  context: AssessContext,
  { pod, ordinal }: IdentitySlot,
): RoleView | undefined {
  const patroni = assessPatroni(context);
  if (!patroni)
    return pod && !pod.deletionTimestamp ? labelRole(context, pod) : undefined;
  const { primary, members } = patroni;
  const { role, standing, timeline, position } =
    members.find(it => it.slot.ordinal === ordinal) ?? {};
  if (standing === 'primary')
    return { name: 'primary', isPrimary: true, timeline };
  const isComparable =
    primary && position !== undefined && standing !== 'diverged';
  return (
    role && {
      name: role === 'primary' ? 'former primary' : role,
      timeline,
      ...(isComparable && {
        lagBytes: Math.max(primary.position! - position, 0),
      }),
    }
  );
}

/** The Services that select a replica by its name. If each replica has one, they only address the pods, and mark no role. */
function servicesByName(context: AssessContext): ServiceFacts[] {
  const naming = servicesOf(context).filter(({ selector }) =>
    POD_NAME_KEYS.some(key => Object.hasOwn(selector, key)),
  );
  const perPod = context.slots.flatMap(({ pod }) =>
    pod ? [naming.filter(it => selects(it, pod.labels))] : [],
  );
  const fewest = Math.min(...perPod.map(it => it.length));
  return perPod.filter(it => it.length > fewest).flat();
}

/** The Services that select by role or by name, and that have no ready pod without these replicas. */
export function servicesOnlyOf(
  context: AssessContext,
  slots: readonly IdentitySlot[],
): string[] {
  const byName = servicesByName(context);
  return servicesOf(context).flatMap(service => {
    // Beside a shared Service, one of its own marks a role of the whole StatefulSet.
    const isOwn = !service.headless && servingElsewhere(context) > 0;
    if (
      !isOwn &&
      !byName.includes(service) &&
      !Object.keys(service.selector).some(key => isRoleKey(context, key))
    )
      return [];
    const serving = context.slots.filter(
      ({ pod }) => pod && isReady(pod) && selects(service, pod.labels),
    );
    const hasOthers =
      serving.some(({ ordinal }) =>
        slots.every(it => it.ordinal !== ordinal),
      ) ||
      context.inputs.siblings?.some(({ ready }) =>
        ready.some(it => selects(service, it.labels)),
      );
    return serving.length > 0 && !hasOthers ? service.name : [];
  });
}

/** One sentence for each Service that loses its only pod with one of these replicas. */
export function describeLostServices(
  context: AssessContext,
  slots: readonly IdentitySlot[],
): string[] {
  return slots.flatMap(slot =>
    servicesOnlyOf(context, [slot]).map(
      name => `Service ${name} loses its only pod, ${slot.name}.`,
    ),
  );
}

/** How late a replica is replaced: 2 for a primary, 1 for the only pod of a role's Service, otherwise 0. */
export function roleRank(context: AssessContext, slot: IdentitySlot): number {
  const role = roleOf(context, slot);
  if (role?.isPrimary) return 2;
  return Number(
    role !== undefined && servicesOnlyOf(context, [slot]).length > 0,
  );
}

/** Why a PodDisruptionBudget that selects a role keeps its pod, and how to free that pod. */
export function whyRoleIsProtected(
  context: AssessContext,
  budget: DisruptionBudgetFacts,
): string | undefined {
  const covered = context.slots.filter(
    ({ pod }) => pod && matchesLabels(budget, pod.labels),
  );
  const keys = [
    ...Object.keys(budget.matchLabels),
    ...(budget.matchExpressions ?? []).map(it => it.key),
  ].filter(key => isRoleKey(context, key));
  if (covered.length !== 1 || keys.length === 0 || context.slots.length < 2)
    return undefined;
  const [{ name, pod }] = covered;
  const role = keys.map(key => `${key}=${pod!.labels[key] ?? ''}`).join(', ');
  return `PodDisruptionBudget ${budget.name} protects the pod with ${role}, which is ${name}. Switch that role over to another pod first.`;
}
