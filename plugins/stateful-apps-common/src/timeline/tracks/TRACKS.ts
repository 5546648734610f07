import { claimTrack } from '../claimTrack';
import { cordonTrack } from './cordonTrack';
import { leaderTrack } from '../consul/tracks';
import { memberTrack } from './memberTrack';
import { nodeIdTrack } from './nodeIdTrack';
import { nodeTrack } from '../nodeTracks';
import { placeTrack } from './placeTrack';
import { podTrack } from '../podTracks';
import { restartTrack } from './restartTrack';
import { setTrack } from './setTrack';
import { Track } from '../Track';
import { verdictTrack } from '../appTracks';
import { voterTrack } from './voterTrack';

/** All that a timeline follows: causes before what follows from them, for what is seen at one instant. @internal */
export const TRACKS: readonly Track[] = [
  setTrack,
  nodeTrack,
  cordonTrack,
  podTrack,
  placeTrack,
  restartTrack,
  claimTrack,
  memberTrack,
  nodeIdTrack,
  voterTrack,
  leaderTrack,
  verdictTrack,
];
