import { AdviceCheck } from '../AdviceCheck';
import { wrongBootstrapExpect } from '../consul/serverCount';
import { doesNotLeave } from './doesNotLeave';
import { evenServers } from './evenServers';
import { joinsOtherNamespace } from '../consul/joinsOtherNamespace';
import { leaderProbe } from './leaderProbe';
import { leaveCannotWork } from '../consul/leave';
import { leaveCutShort } from './leaveCutShort';
import { managedBySource } from './managedBySource';
import { minQuorumZero } from './minQuorumZero';
import { noBackup } from '../consul/noBackup';
import { noDisruptionBudget } from './noDisruptionBudget';
import { noIndexPage } from './noIndexPage';
import { noPersistence } from './noPersistence';
import { notKeptApart } from './availability';
import { samePage } from './web';
import { serviceNotHeadless } from './serviceNotHeadless';
import { retentionDeletesData, sharedVolume } from './claimTraps';
import {
  cannotRejoin,
  noBootstrapExpect,
  probeOnWrongPort,
  readinessBlocksStart,
} from '../consul/clusterStart';

/** All checks; among those of one severity the first stands first. @internal */
export const ADVICE_CHECKS: readonly AdviceCheck[] = [
  managedBySource,
  noPersistence,
  sharedVolume,
  leaderProbe,
  probeOnWrongPort,
  readinessBlocksStart,
  noBootstrapExpect,
  wrongBootstrapExpect,
  joinsOtherNamespace,
  cannotRejoin,
  evenServers,
  notKeptApart,
  leaveCannotWork,
  doesNotLeave,
  leaveCutShort,
  noDisruptionBudget,
  retentionDeletesData,
  minQuorumZero,
  noBackup,
  serviceNotHeadless,
  noIndexPage,
  samePage,
];
