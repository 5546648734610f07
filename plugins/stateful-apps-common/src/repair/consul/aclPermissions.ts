import { completedSet } from '../../assess/context';
import { AppInputs, RepairAction, RepairPlan } from '../../model';

/** What Consul's access control may have to allow for a repair. @public */
export const CONSUL_RIGHTS = [
  'operator:write',
  'key:read',
  'key:write',
  'node:read',
  'node:write',
] as const;

/** @public */
export type ConsulRight = (typeof CONSUL_RIGHTS)[number];

/** What access control has to allow for an action; nothing for those that go past Consul. */
const RIGHTS: Partial<Record<RepairAction['type'], readonly ConsulRight[]>> = {
  'remove-peer': ['operator:write'],
  'force-leave': ['operator:write'],
  'transfer-leader': ['operator:write'],
  'mend-catalog': ['node:read', 'node:write'],
  verify: ['key:read', 'key:write'],
};

/** The rights that Consul's token has to have for the steps of a plan. @public */
export function consulRightsOf({
  steps,
}: Pick<RepairPlan, 'steps'>): ConsulRight[] {
  const rights = steps.flatMap(
    ({ action }) => (action && RIGHTS[action.type]) ?? [],
  );
  return [...new Set(rights)];
}

/** What a person can do after a repair, with a token of their own. */
const LEFT_TO_PERSONS: ReadonlySet<RepairAction['type']> = new Set<
  RepairAction['type']
>(['mend-catalog', 'verify']);

/**
 * Whether a plan can be carried out without a token for Consul. While the
 * quorum is lost nobody can make one.
 *
 * @public
 */
export function canGoWithoutToken({
  steps,
}: Pick<RepairPlan, 'steps'>): boolean {
  return steps.every(
    ({ action }) =>
      !action || !RIGHTS[action.type] || LEFT_TO_PERSONS.has(action.type),
  );
}

/** Whether the servers enforce, report or last reported ACLs, or else the manifest enables them. @public */
export function usesAcls(inputs: AppInputs): boolean {
  return (
    completedSet(inputs).app.consul?.acl === true ||
    [...inputs.probes.values()].some(
      probe =>
        probe.kind === 'consul' &&
        (probe.config?.acl || probe.errors.some(({ kind }) => kind === 'acl')),
    )
  );
}
