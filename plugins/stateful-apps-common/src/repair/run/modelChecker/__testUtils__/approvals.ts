import { RepairApproval } from '../../../../model';
import { lastTermOf } from './logs';
import { World } from './World';

type Approval = Pick<
  RepairApproval,
  'name' | 'acceptsLoss' | 'acceptsStaleSurvivor'
>;

/** A complete approval, and approvals that each lack one part. */
export const APPROVALS: readonly Approval[] = [
  { name: 'consul', acceptsLoss: true, acceptsStaleSurvivor: true },
  { name: 'consul', acceptsLoss: true },
  { name: 'consul', acceptsLoss: false, acceptsStaleSurvivor: true },
  { name: 'another', acceptsLoss: true, acceptsStaleSurvivor: true },
];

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
  { name, acceptsLoss, acceptsStaleSurvivor = false }: Approval,
): boolean {
  const isMeant = name === 'consul' && acceptsLoss;
  return isMeant && (acceptsStaleSurvivor || !isStale(world, best));
}
