import { appsChanged, serversEvicted } from '../change/appsChanged';
import { lifetimesPlayed } from '../change/lifetimes';
import { previousReleaseUpgraded } from '../change/previousRelease';
import {
  emptiedClustersRecovered,
  totalLossReported,
} from '../change/totalLoss';
import { chartOperated } from '../chart/chartOperated';
import { cloudsImitated } from '../clouds/cloudsImitated';
import { readmeFollowed } from '../create/readmeFollowed';
import { appsDeleted } from '../disasters/appsDeleted';
import { disastersSurvived, playAsOwner } from '../disasters/disastersSurvived';
import { syncedWithFlux } from '../gitops/syncedWithFlux';
import { drainsCompared } from '../nodes/drainRows';
import { patroniRestarted } from '../nodes/patroni';
import { schedulerAgrees } from '../nodes/scheduler';
import { nodesUpgraded } from '../nodes/upgradeLoop';
import { zonalDisk } from '../nodes/zonalDisk';
import { companyServed } from '../policies/companyServed';
import { policiesMet } from '../policies/policiesMet';
import { appsProtected } from '../protection/appsProtected';
import { dumpRestored } from '../protection/dump';
import { appsRestored } from '../restores/appsRestored';
import { restoresTested } from '../restoreTests/restoresTested';
import { majorityEmptied } from '../quorums/majorityEmptied';
import { natsQueried } from '../members/natsQueried';
import { quorumsCompared } from '../quorums/quorumsCompared';
import { recoveredByTemplate } from '../repair/byTemplate';
import { tokensRejected } from '../repair/tokensRejected';
import { screenshotsTaken } from '../stages/screenshots';
import { veleroRead } from '../velero/veleroRead';
import { PlannedStage } from './PlannedStage';

/** A stage whose stories bring their own apps and backend. */
export function stories(
  name: string,
  step: PlannedStage['steps'][number],
): PlannedStage {
  return { name, when: 'alone', apps: [], hasOwnBackend: true, steps: [step] };
}

/** The stories of a full run. */
export const LONG_STORIES = [
  stories('readme', readmeFollowed),
  stories('changes', appsChanged),
  stories('evictions', serversEvicted),
  stories('total-loss', totalLossReported),
  stories('emptied', emptiedClustersRecovered),
  stories('tokens', tokensRejected),
  stories('chart', chartOperated),
  stories('policies', policiesMet),
  stories('lifetimes', lifetimesPlayed),
  stories('company', companyServed),
  stories('templates', recoveredByTemplate),
  stories('quorums', quorumsCompared),
  stories('nats', natsQueried),
  stories('majority', majorityEmptied),
  stories('deleted', appsDeleted),
  stories('gitops', syncedWithFlux),
  stories('protection', appsProtected),
  stories('dump', run => playAsOwner(run, [{ dump: dumpRestored }])),
  stories('velero', veleroRead),
  stories('restores', appsRestored),
  stories('restore-tests', restoresTested),
  // These run last, because they cut the power of nodes.
  stories('clouds', cloudsImitated),
  stories('disasters', disastersSurvived),
];

/** The stories that only `--stages` selects. */
export const SEPARATE_STORIES = [
  stories('screenshots', screenshotsTaken),
  stories('nodes', run =>
    playAsOwner(run, [
      { scheduler: schedulerAgrees },
      { zonal: zonalDisk, patroni: patroniRestarted },
      { drained: nodesUpgraded },
    ]),
  ),
  stories('drains', drainsCompared),
  stories('previous-release', previousReleaseUpgraded),
];
