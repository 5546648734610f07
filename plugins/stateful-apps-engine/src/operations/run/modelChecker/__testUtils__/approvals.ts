import { RepairApproval, RepairPlan } from '../../../../common';
import { lastTermOf } from './logs';
import { World } from './World';

type Approval = Pick<
  RepairApproval,
  'name' | 'acceptsLoss' | 'acceptsStaleSurvivor' | 'acceptsRisks'
>;

/** A complete approval, and approvals that each lack one part. */
const APPROVALS: readonly Approval[] = [
  { name: 'consul', acceptsLoss: true, acceptsStaleSurvivor: true },
  { name: 'consul', acceptsLoss: true },
  { name: 'consul', acceptsLoss: false, acceptsStaleSurvivor: true },
  { name: 'another', acceptsLoss: true, acceptsStaleSurvivor: true },
];

/** Each approval without the plan's risks, and with them if it has any. */
export function approvalsOf({ risks }: RepairPlan): readonly Approval[] {
  if (!risks) return APPROVALS;
  const acceptsRisks = risks.map(it => it.code);
  return APPROVALS.flatMap(it => [it, { ...it, acceptsRisks }]);
}

/**
 * Whether a later leader wrote an observed entry that the best surviving log
 * lacks.
 */
function isStale({ servers, told }: World, best: string): boolean {
  return servers.some(({ log }) =>
    [...told].some(
      entry => Number(log[log.indexOf(entry) - 1]) > lastTermOf(best),
    ),
  );
}

/**
 * Whether an approval accepts the whole loss of a repair that keeps this log.
 */
export function acceptsAll(
  world: World,
  best: string,
  { name, acceptsLoss, acceptsStaleSurvivor = false, acceptsRisks }: Approval,
): boolean {
  const hasDeadDisks = world.isLocal && world.machines.includes('off');
  if (hasDeadDisks && !acceptsRisks?.includes('HostDataGivenUp')) return false;
  const isMeant = name === 'consul' && acceptsLoss === true;
  return isMeant && (acceptsStaleSurvivor || !isStale(world, best));
}
