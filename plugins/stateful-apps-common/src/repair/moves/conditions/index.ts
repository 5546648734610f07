import { RepairCondition } from '../../../model';
import { Condition } from './Condition';
import { leaderCondition } from './leader';
import { readyCondition } from './ready';
import { votersCondition } from '../../transitions/conditions';

export const CONDITIONS: Record<RepairCondition, Condition> = {
  leader: leaderCondition,
  voters: votersCondition,
  ready: readyCondition,
};
