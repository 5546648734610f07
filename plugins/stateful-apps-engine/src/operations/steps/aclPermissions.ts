import { AppInputs, ConsulRight, RepairAction, RepairPlan } from '../../common';
import { completedSet } from '../../status/createContext';
import { STEPS } from './STEPS';

function rightsOf({ type }: RepairAction): readonly ConsulRight[] {
  return STEPS[type]?.acl ?? [];
}

/** The ACL permissions that the Consul token needs for the steps of a plan. */
export function consulRightsOf({
  steps,
}: Pick<RepairPlan, 'steps'>): ConsulRight[] {
  const rights = steps.flatMap(({ action }) =>
    action ? rightsOf(action) : [],
  );
  return [...new Set(rights)];
}

/**
 * Whether a plan can run without a Consul token. No token can be created while
 * quorum is lost.
 */
export function canGoWithoutToken({
  steps,
}: Pick<RepairPlan, 'steps'>): boolean {
  return steps.every(
    ({ action }) =>
      !action ||
      rightsOf(action).length === 0 ||
      STEPS[action.type]?.isDeferrable,
  );
}

/** Whether no server can check the plan's token before the repair has produced a leader. @internal */
export function defersTokenCheck({
  survivors,
}: Pick<RepairPlan, 'survivors'>): boolean {
  return survivors.some(it => it.isLogHidden);
}

/** Whether the servers enforce, report or last reported ACLs, or else the manifest enables them. */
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
