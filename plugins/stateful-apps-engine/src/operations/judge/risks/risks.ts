import {
  isClearedWithPod,
  nameVolumes,
  RepairRisk,
  RepairRiskCode,
  VolumeView,
} from '../../../common';
import { joinNames } from '../../../forecast/wording';
import { IdentitySlot } from '../../../status/context';
import {
  appearsToFollowPrimary,
  replicationEvidence,
} from '../../../status/replication/description';
import { selects, servicesOf } from '../../../status/replication/selectors';
import { scratchHint } from '../../../status/volumes/scratchHint';
import { volumeViews } from '../../../status/volumes/volumeViews';
import { isDataOpaque, isUnpaced } from '../../../status/workload';
import { OperationCase } from '../../facts/OperationCase';
import { isDoubtfulLoss, volumesClearedWith } from '../clearedVolumes';
import { dataUnavailableRisk, memoryCopiesLostRisk } from '../memberData';
import { disruptionBudgetRisk } from '../prechecks/disruptionBudgets';
import { gossipKeyRisk } from '../prechecks/gossipKey';
import {
  brokenReplicationRisk,
  manualFailoverRisk,
} from '../prechecks/primary';
import { nextRevision } from '../prechecks/startBlockers';
import { createRisk, RiskFinding } from '../riskRules';
import { isUp, Round, setAtRevision } from '../Round';
import { downgradeRisk } from './downgrade';
import { emptyStartRisk } from './emptyStart';
import { autoscalerRisk, fieldManagerRisk } from './fieldOwners';
import { hostPathRisk } from './hostPathRisk';
import { majorityRisk, voterRisk } from './majorityRisk';
import { nodeFitRisk } from './nodeFit';
import {
  memoryDataLostRisk,
  shardRemovedRisk,
  sharedClaimRisk,
  survivorStoppedRisk,
} from './replicaRisks';

type RiskCheck = (
  subject: OperationCase,
  rounds: readonly Round[],
) => RiskFinding | undefined;

const namesOf = (slots: readonly IdentitySlot[]): string =>
  joinNames(slots.map(({ name }) => name));

/** The pods on a host that is off have lost their files already. */
function stoppedIn(rounds: readonly Round[]): IdentitySlot[] {
  return rounds.flatMap(({ stopped, isForced }) => (isForced ? [] : stopped));
}

function doubtfulVolumes(
  subject: OperationCase,
  rounds: readonly Round[],
): VolumeView[] {
  // A pod that was never scheduled has no files.
  const slots = stoppedIn(rounds).filter(({ pod }) => pod?.nodeName);
  return volumesClearedWith(subject, slots).filter(it =>
    isDoubtfulLoss(subject.context, it),
  );
}

const emptyDirCleared: RiskCheck = (subject, rounds) => {
  const volumes = doubtfulVolumes(subject, rounds).filter(
    it => it.source !== 'container',
  );
  if (volumes.length === 0) return undefined;
  const inContainer = volumesClearedWith(subject, stoppedIn(rounds)).filter(
    it => it.source === 'container' && it.content === 'maybe-data',
  );
  const files = `The files of ${namesOf(stoppedIn(rounds))} in ${nameVolumes([...volumes, ...inContainer])} are deleted`;
  const hint = scratchHint(subject.context, volumes);
  const data = volumes.filter(it => it.holdsData);
  const lost = 'It is lost unless the app copies it from another server.';
  return {
    sentence:
      (data.length === 0 &&
        `${files}, and may include data. If they never do, ${hint}.`) ||
      (data.every(it => it.isGuess)
        ? `${files}, and probably include the app's data. ${lost} If you need none of these files, ${hint}.`
        : `${files}, and they include the app's data. ${lost}`),
  };
};

const containerDataLost: RiskCheck = (subject, rounds) => {
  const volume = doubtfulVolumes(subject, rounds).find(
    it => it.source === 'container',
  );
  if (!volume) return undefined;
  const where = volume.mountPath
    ? `The ${volume.isGuess ? 'image' : 'app'} keeps its data in ${volume.mountPath}, which is on no volume.`
    : "The app's container mounts no volume for its data.";
  return {
    sentence: `${where} Any data there is lost with ${namesOf(stoppedIn(rounds))}. If you do not need it, ${scratchHint(subject.context, [volume])}.`,
  };
};

const emptyReplica: RiskCheck = ({ context, view }, rounds) => {
  const { set, claims } = context;
  const { known, apparent } = replicationEvidence(context);
  const added = rounds.flatMap(it =>
    it.replicas === undefined ? [] : it.started,
  );
  if (added.length === 0 || set.replicas + added.length < 2) return undefined;
  const data = volumeViews(context, added[0]).find(it => it.holdsData);
  const isOwn =
    data &&
    (isClearedWithPod(data) ||
      set.claimTemplates.some(({ name }) => name === data.name));
  const isFilled =
    view.kind === 'web'
      ? data?.source === 'container' ||
        set.initVolumes?.includes(data?.name ?? '')
      : !isDataOpaque(set) ||
        (known.data
          ? known.data.value !== 'own'
          : // One replica has not shown that a second would join it.
            set.replicas !== 1 &&
            (set.workload?.peers ||
              appearsToFollowPrimary(context) ||
              apparent.votes?.value));
  if (!isOwn || isFilled) return undefined;
  const selecting = servicesOf(context).filter(it =>
    selects(it, set.templateLabels),
  );
  const balanced = selecting.filter(({ headless }) => !headless);
  // Clients of a single server also use the name of its headless Service.
  const services =
    balanced.length === 0 &&
    (set.replicas === 1 || apparent.primary === 'possible')
      ? selecting
      : balanced;
  if (services.length === 0) return undefined;
  const isReused = added.every(({ name }) =>
    claims.has(`${data.name}-${name}`),
  );
  // After a scale to 0, all replicas return to their own data.
  if (isReused && set.replicas === 0) return undefined;
  return {
    sentence: `Service ${joinNames(services.map(({ name }) => name))} will send clients to ${namesOf(added)}, with ${
      isReused ? 'the old data of a leftover PVC' : 'an empty volume'
    }. Unless the app replicates its data, they miss existing data and write to a separate copy.`,
  };
};

const unpacedRollout: RiskCheck = (subject, rounds) => {
  const replaced = rounds
    .flatMap(({ started }) => started)
    .filter(slot => isUp(subject, slot));
  const restored = rounds.find(({ revision }) => revision)?.revision;
  const isInTurn =
    rounds.some(it => it.isRolling) ||
    rounds.filter(it => it.started.length > 0).length > 1;
  return isInTurn &&
    replaced.length > 1 &&
    isUnpaced(setAtRevision(subject.context, restored))
    ? {
        sentence:
          'Nothing paces the rollout: without a readiness probe, a pod counts as ready as soon as it starts. All replicas may be down at once, even under a PodDisruptionBudget. Add a readiness probe, or set minReadySeconds.',
      }
    : undefined;
};

const pendingRevision: RiskCheck = (subject, rounds) => {
  const { set } = subject.context;
  if (rounds.some(({ revision }) => revision)) return undefined;
  const { updateRevision } = set.status;
  const outdated = rounds
    .flatMap(({ started }) => started)
    .filter(
      slot =>
        isUp(subject, slot) &&
        slot.pod?.revision !== updateRevision &&
        nextRevision(set, slot.ordinal) === updateRevision,
    );
  return updateRevision && outdated.length > 0
    ? {
        sentence: `The pod template has changed since ${namesOf(outdated)} started. The restart activates the pending revision ${updateRevision}, which may have another image or other settings.`,
      }
    : undefined;
};

/** The other risks depend on a snapshot, an image, a source or a dry run, and are derived with it. */
type JudgedRisk = Exclude<
  RepairRiskCode,
  | 'ClaimManaged'
  | 'OperatorBypassed'
  | 'LowMemory'
  | 'NodeBeingRemoved'
  | 'HostDataGivenUp'
  | 'LicenseUnverified'
  | 'CopyFailedTest'
  | 'PartialRestore'
  | 'ReplicasMayDiffer'
  | 'RestoredFilesChanged'
  | 'OrderedStart'
  | 'AttributesClassDiffers'
  | 'WriteMayBeRejected'
  | 'MemoryReduced'
  | 'EditOverwritten'
>;

const CHECKS: Record<JudgedRisk, RiskCheck> = {
  EmptyDirCleared: emptyDirCleared,
  ContainerDataLost: containerDataLost,
  HostPathDataLeft: hostPathRisk,
  MajorityRemoved: majorityRisk,
  VoterNotRemoved: voterRisk,
  EmptyReplica: emptyReplica,
  EmptyStart: emptyStartRisk,
  UnpacedRollout: unpacedRollout,
  PendingRevision: pendingRevision,
  FieldManaged: fieldManagerRisk,
  Autoscaled: autoscalerRisk,
  GossipKeyUnverified: gossipKeyRisk,
  ConsulDowngrade: downgradeRisk,
  BrokenReplication: brokenReplicationRisk,
  SurvivorStopped: survivorStoppedRisk,
  MemoryDataLost: (subject, rounds) =>
    memoryDataLostRisk(subject, rounds) ??
    memoryCopiesLostRisk(subject, rounds),
  ManualFailover: manualFailoverRisk,
  ShardRemoved: shardRemovedRisk,
  DataUnavailable: dataUnavailableRisk,
  SharedClaim: sharedClaimRisk,
  NoNodeFits: nodeFitRisk,
  DisruptionBudgetExceeded: disruptionBudgetRisk,
};

/** Whether `risksOf` derives this risk from a plan's steps. */
export function followsFromSteps({ code }: RepairRisk): boolean {
  return code in CHECKS;
}

/** The harm that a plan may do, and that no precheck can confirm or rule out. */
export function risksOf(
  subject: OperationCase,
  rounds: readonly Round[],
): RepairRisk[] {
  return (Object.keys(CHECKS) as JudgedRisk[]).flatMap(code => {
    const found = CHECKS[code](subject, rounds);
    return found ? createRisk(code, found) : [];
  });
}
