import {
  AdviceReason,
  AppInputs,
  RecoveryScenario,
  RepairAction,
  RepairPlan,
  setNameOf,
  sizeText,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { isRemovalTaint } from '../../../status/placement/nodeDrain';
import { currentSnapshots } from '../../../status/volumes/snapshots';
import { volumeViews } from '../../../status/volumes/volumeViews';
import { gatherRepairFacts } from '../../facts/gatherRepairFacts';
import { createOperationCase } from '../../facts/OperationCase';
import { RepairFacts } from '../../facts/RepairFacts';
import { planWithoutSteps } from '../../judge/planWithoutSteps';
import { findJoinBlocker } from '../../judge/prechecks/joinBlockers';
import {
  findStartBlocker,
  nextRevision,
} from '../../judge/prechecks/startBlockers';
import { JudgedApp, roundsOf } from '../../judge/Round';
import { canFormAgainGuard } from '../../planners/quorum/guards/canFormAgain';
import { restoreSteps } from '../../planners/restore/restoreSteps';
import {
  findUndersized,
  UndersizedClaim,
} from '../../planners/shared/claimSizes';
import { planRestoreVolumes } from '../../planners/snapshots/restoreVolumes';
import { planStrategy } from '../planRepair';

/** The plan that a recovery would have after a loss that has not happened. */
export interface RecoveryPlan {
  scenario: RecoveryScenario;
  /** Never to be run: it lacks the prechecks that only the real loss can answer. */
  plan: RepairPlan;
  /** The deletions that amount to the loss. */
  loss?: RepairAction[];
  /** A precheck's lasting refusal, with its fix. */
  obstacle?: string;
  /** Why the check cannot pass, although there is no obstacle to report. */
  inconclusive?: string;
  /** What the recovery lacks although its steps can be checked, so that it does not pass. */
  lacks?: string;
  leftOut: string[];
}

type Refusal = Pick<RecoveryPlan, 'obstacle' | 'inconclusive'>;

/** A drain and a paused rollout pass, so the check looks beyond them. */
function settled(inputs: AppInputs): AppInputs {
  const { nodes, pods, statefulSet } = inputs;
  return {
    ...inputs,
    nodes: nodes.map(node => ({
      ...node,
      unschedulable: false,
      deletionTimestamp: undefined,
      taints: node.taints?.filter(
        it =>
          it.key !== 'node.kubernetes.io/unschedulable' && !isRemovalTaint(it),
      ),
    })),
    pods: pods.map(pod => ({
      ...pod,
      revision: nextRevision(statefulSet, pod.ordinal ?? 0),
    })),
  };
}

function unlessAdvised(
  sentence: string,
  reasons: readonly AdviceReason[],
  advised: readonly AdviceReason[],
): Refusal {
  const reason = reasons.find(it => advised.includes(it));
  return reason
    ? { inconclusive: `Apply the recommendation ${reason} first.` }
    : { obstacle: sentence };
}

function startRefusal(
  app: JudgedApp,
  actions: ReadonlyArray<RepairAction | undefined>,
  advised: readonly AdviceReason[],
): Refusal | undefined {
  for (const round of roundsOf(app.context, actions)) {
    if (round.started.length === 0) continue;
    const start = findStartBlocker(app.context, round);
    if (start) return { obstacle: start.sentence };
    const join = findJoinBlocker(app, round);
    if (join) {
      return unlessAdvised(
        join.sentence,
        ['CannotRejoin', 'CertificateExpires', 'ServiceNotHeadless'],
        advised,
      );
    }
  }
  return undefined;
}

function formRefusal(
  facts: RepairFacts,
  advised: readonly AdviceReason[],
  isRestore = false,
): Refusal | undefined {
  const result = canFormAgainGuard.check(facts);
  if (!result || result.outcome === 'pass') return undefined;
  const { outcome, sentence, standing } = result;
  if (isRestore && standing?.isRebuildOnly)
    return { inconclusive: standing.sentence };
  return outcome === 'fail' && standing
    ? unlessAdvised(standing.sentence ?? sentence, standing.namedBy, advised)
    : { inconclusive: sentence };
}

/** Any replica can be among the lost, so all are. */
function lossOfServers({ inputs }: AssessContext): RepairAction[] {
  const pods = inputs.pods.map(it => ({ pod: it.name, podUid: it.uid }));
  return [
    ...inputs.claims.map(({ name: claim, uid: claimUid }) => ({
      type: 'delete-claim' as const,
      claim,
      claimUid,
    })),
    { type: 'delete-pods', pods },
  ];
}

/** A data PVC that was expanded, and that a loss would recreate at the template's size. */
function findShrinking(context: AssessContext): UndersizedClaim | undefined {
  return context.slots.flatMap(slot => {
    const { claim } = volumeViews(context, slot).find(it => it.holdsData) ?? {};
    return claim?.templateBytes
      ? findUndersized(context, [slot], claim.name)
      : [];
  })[0];
}

function planConsulRecoveries(
  healthy: RepairFacts,
  advised: readonly AdviceReason[],
): RecoveryPlan[] {
  const { context } = healthy;
  const { inputs, set } = context;
  const empty = planWithoutSteps(inputs, []);
  const loss = lossOfServers(context);
  const cannotStart = startRefusal(healthy, loss, advised);
  const [survivor, ...lost] = [...healthy.survivors].sort(
    (a, b) => a.ordinal - b.ordinal,
  );
  const withSurvivor = (keepsData: boolean): RepairFacts => ({
    ...healthy,
    survivors: [{ ...survivor, keepsData }],
    newcomers: lost.map(it => it.name),
  });
  const silent = { inconclusive: 'No server reports its Raft log.' };
  const request = { repair: 'restore', backup: 'latest' } as const;
  const noBackups = {
    inconclusive:
      "This plugin's backups are not enabled for the app, so it has none to restore.",
  };
  const whyNoRestore = survivor
    ? formRefusal(withSurvivor(false), advised, true)
    : silent;
  const small = findShrinking(context);
  const noSpace =
    small && small.usedBytes >= small.bytes
      ? `Space for the data: a server uses ${Math.ceil(small.usedBytes / 1024 ** 2)} MiB, but a new PVC gets only ${sizeText(small.bytes)}. Apply the recommendation VolumeSizeDrift.`
      : undefined;
  const allLost: RecoveryPlan = {
    scenario: 'all-lost',
    plan: {
      ...empty,
      steps: inputs.backups ? restoreSteps(context, request) : [],
    },
    loss,
    ...(cannotStart ?? (inputs.backups ? whyNoRestore : noBackups)),
    lacks:
      inputs.backups && !inputs.backups.status?.lastAt
        ? 'The restore itself: no backup is known. Take one.'
        : noSpace,
    leftOut: [
      'Whether a backup can be read, and fits in memory. A restore test shows that.',
      'Whether a backup fits on the disks of new servers. The restore checks that first.',
    ],
  };
  // A single server has no majority to lose short of all.
  if (set.replicas < 2) return [allLost];
  const facts = survivor && withSurvivor(survivor.keepsData);
  const majorityLost: RecoveryPlan = {
    scenario: 'majority-lost',
    plan: facts
      ? { ...empty, ...planStrategy(facts), survivors: [survivor] }
      : empty,
    loss,
    ...(cannotStart ?? (facts ? formRefusal(facts, advised) : silent)),
    // A quorum repair expands the new PVCs if it can.
    lacks: small?.canGrow ? undefined : noSpace,
    leftOut: [
      'What depends on the outage: which server survives, whether the others are fenced, and whether a rollout or GitOps sync must be paused.',
    ],
  };
  return [majorityLost, allLost];
}

/** The newest set may still be incomplete, so a few are tried. */
const SETS_TRIED = 3;

function planSnapshotRecovery(inputs: AppInputs): RecoveryPlan[] {
  // Which other pods mount a PVC is known only at the time of the restore.
  const subject = createOperationCase({ ...inputs, claimUsers: [] });
  const usable = currentSnapshots(subject.context);
  const names = [...new Set(usable.map(setNameOf))].slice(0, SETS_TRIED);
  const results = names.map(snapshot =>
    planRestoreVolumes(subject, { snapshot }),
  );
  const found = results.find(it => !('guard' in it)) ?? results[0];
  if (!found) return [];
  const base = {
    scenario: 'restore-volumes' as const,
    plan: planWithoutSteps(inputs, []),
    leftOut: [
      'Whether the storage can provision a volume from the snapshot, and whether the app starts on that data.',
      'Whether another pod mounts a PVC, or a rollout or an operator must be paused.',
    ],
  };
  if ('guard' in found) {
    // Another tool's single snapshots are that tool's to restore.
    const isLasting =
      found.outcome === 'fail' &&
      names[0] !== usable[0].name &&
      inputs.snapshots?.items.every(it => it.isReady || it.error);
    const key = isLasting ? 'obstacle' : 'inconclusive';
    return [{ ...base, [key]: found.sentence }];
  }
  const steps = found.steps();
  const actions = steps.map(it => it.action);
  // A finalizer or an unready snapshot may be gone by the time of the restore.
  const blocker = found.guards.find(
    it => it.guard === 'Applies' && it.outcome !== 'pass',
  );
  return [
    {
      ...base,
      plan: { ...base.plan, steps },
      ...(startRefusal(subject, actions, []) ?? {
        inconclusive: blocker?.sentence,
      }),
    },
  ];
}

/**
 * Plans the recoveries of a healthy app with the planners of the real ones.
 *
 * @param advised - The app's other recommendations. An obstacle that one of them names is not repeated.
 */
export function planRecoveries(
  current: AppInputs,
  advised: readonly AdviceReason[],
): RecoveryPlan[] {
  const inputs = settled(current);
  const facts = gatherRepairFacts(inputs);
  return facts
    ? planConsulRecoveries(facts, advised)
    : planSnapshotRecovery(inputs);
}
