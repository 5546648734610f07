import { DifferenceCheck } from '../Comparison';
import { findEmptyServers } from './emptyServers';
import { findKnownElsewhere } from './knownElsewhere';
import { findLaggingLogs } from './logBehind';
import { findLeaderMismatch } from '../../consul/serverViews/raftDifferences';
import { findPeerMismatch } from './otherPeers';
import { findTermMismatch } from './otherTerm';
import { findGossipMismatch } from '../../consul/serverViews/gossipDifferences';
import { findTwoLeaders } from './twoLeaders';
import { findUnseenVoters } from './unseenVoters';

/** All that is looked for, the grave first. @internal */
export const DIFFERENCE_CHECKS: readonly DifferenceCheck[] = [
  findTwoLeaders,
  findLeaderMismatch,
  findEmptyServers,
  findUnseenVoters,
  findPeerMismatch,
  findTermMismatch,
  findLaggingLogs,
  findKnownElsewhere,
  findGossipMismatch,
];
