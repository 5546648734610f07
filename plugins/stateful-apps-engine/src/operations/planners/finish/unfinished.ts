import {
  ANNOTATION_UPDATE_STRATEGY,
  AppInputs,
  AppVerdict,
  hasTrait,
  isRestore,
  LABEL_HELD,
  LABEL_RESCUE,
  listNames,
  operationOf,
  RepairRequest,
  RepairRun,
  stepOf,
} from '../../../common';
import {
  acceptLossCommand,
  isLossAccepted,
} from '../../../status/acceptedLoss';
import { Assessment } from '../../../status/assessApp';
import { evidence } from '../../../status/evidence';
import { consulImage } from '../../judge/risks/downgrade';
import { isRecovery, isUnrestored } from '../../steps/progress';
import { patchCommand, selectorPatch } from '../../steps/writes/requests';
import { hasLeftPartition } from '../../steps/writes/setChanges';
import { isPartial } from '../restore/restoreSteps';
import { awaitsHandBack } from '../shared/storageSteps';

/** A change that a run left behind, and the way to finish or revert it. */
export type Leftover = Required<
  Pick<AppVerdict, 'sentence' | 'next' | 'evidence'>
> & {
  /** Set if it explains the app's fault, so that its remedy comes first. */
  isCause?: true;
};

/** The request that reaches the run's goal from here. */
function finishing(
  run: RepairRun,
  replicas: number,
  isRolledOut: boolean,
): RepairRequest {
  const { request } = run;
  const { continuesRun, isRollback, resumesRollout } = operationOf(request);
  if (isRolledOut && (isRecovery(run) || continuesRun))
    return { repair: 'finish' };
  if (isRollback && !stepOf(run, 'change-set')?.startedAt) return request;
  if ('settings' in request) {
    if (stepOf(run, 'apply-settings')?.outcome !== 'done') return request;
    // That step writes all settings but the number of replicas.
    const left = Object.entries(request.settings).filter(
      ([key, value]) =>
        ['replicas', 'servers'].includes(key) && Number(value) !== replicas,
    );
    return { repair: 'update', settings: Object.fromEntries(left) };
  }
  return resumesRollout ? request : { repair: 'restart' };
}

/** A request to run again. Each restore decides for itself whether to skip its safety backup. */
export function repeatOf(request: RepairRequest): RepairRequest {
  if (!isRestore(request)) return request;
  const { safetyBackup: _skipped, ...repeated } = request;
  return repeated;
}

export function pausedRollout(
  run: RepairRun,
  { inputs, view }: Pick<Assessment, 'view' | 'inputs'>,
): Leftover | undefined {
  const { name, annotations, updateStrategy, status, replicas } =
    inputs.statefulSet;
  const hasBegun = run.plan.steps.some(
    ({ action }, index) =>
      run.steps[index].startedAt &&
      action &&
      (['set-strategy', 'recreate-set', 'apply-settings'].includes(
        action.type,
      ) ||
        'isPaced' in action),
  );
  if (!hasBegun || updateStrategy !== 'OnDelete') return undefined;
  const outdated = inputs.pods.filter(
    it => it.revision !== status.updateRevision,
  );
  // An app that always has OnDelete gets no annotation. A later template is not this run's.
  const isOwnTemplate = inputs.controllerRevisions.some(
    it =>
      it.name === status.updateRevision &&
      Date.parse(it.creationTimestamp ?? '') <= Date.parse(run.endedAt ?? ''),
  );
  if (
    !(
      ANNOTATION_UPDATE_STRATEGY in annotations &&
      inputs.statefulSet.fieldManagers?.strategy !== 'source'
    ) &&
    !(outdated.length > 0 && isOwnTemplate)
  )
    return undefined;
  const isBroken = view.identities.some(
    ({ state, pod }) =>
      state === 'needs-person' &&
      pod &&
      !outdated.some(it => it.uid === pod.uid),
  );
  const { addsClaimTemplate, isRollback } = operationOf(run.request);
  const canRollBack =
    !isRecovery(run) &&
    !addsClaimTemplate &&
    !isRollback &&
    (outdated.length > 0 || status.updateRevision !== run.plan.revision);
  const back: RepairRequest[] = canRollBack ? [{ repair: 'roll-back' }] : [];
  const keep =
    outdated.length > 0
      ? `Keep these pods: ${listNames(outdated.map(it => it.name).sort())}. `
      : '';
  return {
    sentence:
      outdated.length > 0
        ? `Rollouts are paused, with ${outdated.length} of ${replicas} pods on the earlier revision.${
            view.verdict.reason === 'QuorumLost'
              ? ' Do not resume them before the repair: that would replace the surviving server.'
              : ''
          }`
        : 'Rollouts are still paused.',
    next:
      isBroken && canRollBack
        ? {
            sentence: `${keep}Roll back, or correct the change${view.set.source ? ' in the source' : ''}.`,
            requests: back,
          }
        : {
            sentence: canRollBack
              ? 'Finish the change, or roll it back.'
              : 'Finish the change.',
            requests: [
              finishing(run, replicas, outdated.length === 0),
              ...back,
            ],
          },
    evidence: [
      evidence(
        `StatefulSet/${name}`,
        'spec.updateStrategy.type',
        updateStrategy,
      ),
    ],
  };
}

/** A partition that the source can no longer remove, so its deployments replace no pod. */
export function leftPartition({
  inputs,
  view,
}: Assessment): Leftover | undefined {
  const { statefulSet: set, pods } = inputs;
  const isRestored = awaitsHandBack(set) && set.partition > 0;
  if (!hasLeftPartition(set) && !isRestored) return undefined;
  const outdated = pods.filter(
    it => !isRestored && it.revision !== set.status.updateRevision,
  );
  const image = view.kind === 'consul' && consulImage(inputs);
  const isUpgrade =
    image && outdated.some(it => consulImage(inputs, it.revision) !== image);
  const left = `An earlier operation left partition ${set.partition} behind`;
  return {
    evidence: [
      evidence(
        `StatefulSet/${set.name}`,
        'spec.updateStrategy.rollingUpdate.partition',
        set.partition,
      ),
    ],
    ...(outdated.length > 0
      ? {
          sentence: `${left}, which keeps a deployed change from ${outdated.length} of ${set.replicas} pods.`,
          next: {
            sentence:
              'Replace the pods one at a time, or roll the change back. Both remove the partition.',
            requests: [
              isUpgrade ? { repair: 'upgrade', image } : { repair: 'restart' },
              { repair: 'roll-back' },
            ],
          },
        }
      : {
          sentence: `${left}, so the next deployment would not reach the pods.`,
          next: {
            sentence: 'Unblock rollouts. No pod restarts.',
            requests: [{ repair: 'free-rollout' }],
          },
        }),
  };
}

const FINISH: RepairRequest[] = [{ repair: 'finish' }];

/** A rebuild whose data the cluster still lacks. */
export function emptyRebuild(
  run: RepairRun,
  { view: { verdict }, inputs }: Pick<Assessment, 'view' | 'inputs'>,
): Leftover | undefined {
  if (!isUnrestored(run)) return undefined;
  const isLost = hasTrait(verdict.reason, 'data-lost') || inputs.raft?.lost;
  const isEmpty = inputs.rescuePods
    ? // An empty cluster rejects the token with which the loss would be seen.
      isLost || verdict.reason === 'AccessPrevented'
    : // A much later loss is another outage.
      isLost &&
      Date.parse(verdict.since ?? '') <
        Date.parse(run.endedAt ?? '') + 3_600_000;
  return isEmpty
    ? {
        sentence: 'Its saved files have the data.',
        isCause: true,
        next: {
          sentence: 'Finish the operation, which restores them.',
          requests: FINISH,
        },
        evidence: [],
      }
    : undefined;
}

/** No object shows which data Consul has, so only a restore or an operator clears this. */
function partialRestore(
  run: RepairRun,
  { inputs }: Assessment,
): Leftover | undefined {
  const { request, safetyBackup } = run;
  const write = stepOf(run, 'restore-backup', 'restore-keys');
  if (
    !isRestore(request) ||
    !write?.startedAt ||
    run.steps.every(it => it.outcome && it.outcome !== 'failed') ||
    isLossAccepted({ at: run.endedAt ?? write.startedAt }, inputs)
  )
    return undefined;
  return {
    sentence:
      write.outcome === 'done'
        ? 'The data was written, but its checks and cleanup did not finish.'
        : 'The data may be restored only in part.',
    next: {
      sentence: `Restore again${
        safetyBackup ? ', or undo the restore with its safety backup' : ''
      }.${isPartial(request) ? ' Open the restore in History to do so.' : ''} To keep the data as it is, run the command.`,
      command: acceptLossCommand(inputs.statefulSet),
      // Every viewer reads the status, so only the run offers requests that name keys.
      ...(!isPartial(request) && { requests: repeatOrUndo(run) }),
    },
    evidence: [],
  };
}

/** The requests that repeat and undo a restore. */
export function repeatOrUndo({
  request,
  safetyBackup,
}: RepairRun): RepairRequest[] {
  if (!isRestore(request)) return [];
  return [
    repeatOf(request),
    ...(safetyBackup ? [{ ...request, backup: safetyBackup }] : []),
  ];
}

/** A volume that a restore or a rescue has reserved, and that lacks its PVC or its reclaim policy. */
export function reservedVolume(
  run: RepairRun,
  { inputs }: Pick<Assessment, 'inputs'>,
): Leftover | undefined {
  if (
    !stepOf(run, 'reserve-volume', 'reserve-volumes')?.startedAt ||
    stepOf(run, 'restore-reclaim', 'settle-volumes')?.outcome === 'done'
  )
    return undefined;
  const reserved = [
    ...run.steps.flatMap(({ notes }) => notes.flatMap(it => it.incoming ?? [])),
    ...run.plan.steps.flatMap(({ action }) =>
      action?.type === 'restore-reclaim' ? [action] : [],
    ),
  ];
  const left = inputs.persistentVolumes.find(({ name, phase, reclaimPolicy }) =>
    reserved.some(
      it =>
        it.volume === name &&
        (phase !== 'Bound' || reclaimPolicy !== it.policy),
    ),
  );
  return (
    left && {
      sentence: `PersistentVolume ${left.name} is still reserved.`,
      next: {
        sentence:
          'Finish the operation, which gives the bound volume its reclaim policy back.',
        requests: FINISH,
      },
      evidence: [
        evidence(
          `PersistentVolume/${left.name}`,
          'spec.persistentVolumeReclaimPolicy',
          left.reclaimPolicy,
        ),
      ],
    }
  );
}

/** What the cluster still shows of a run that ended early. */
export function findLeftover(
  run: RepairRun,
  assessment: Assessment,
): Leftover | undefined {
  return (
    emptyRebuild(run, assessment) ??
    partialRestore(run, assessment) ??
    reservedVolume(run, assessment) ??
    pausedRollout(run, assessment)
  );
}

/** Services that a repair has blocked, whether the plugin or an operator ran its commands. */
export function blockedClients(
  namespace: string,
  services: string[],
): Leftover {
  const patches = services.map(name => selectorPatch(name, false));
  return {
    sentence: `Clients are still blocked: Service ${listNames(services)} selects no pods.`,
    next: {
      sentence: 'Check that the data is back, then unblock the clients.',
      command: patchCommand(patches, namespace),
      requests: FINISH,
    },
    evidence: services.map(name =>
      evidence(`Service/${name}`, 'spec.selector', LABEL_HELD),
    ),
  };
}

/** Temporary pods that no run will delete. */
export function leftPods({ rescuePods = [] }: AppInputs): Leftover | undefined {
  return rescuePods.length > 0
    ? {
        sentence: `An earlier operation left pod ${listNames(rescuePods)}, which can have a copy of the data.`,
        next: {
          sentence: 'Finish the operation, which deletes the pod.',
          requests: FINISH,
        },
        evidence: rescuePods.map(name =>
          evidence(`Pod/${name}`, 'metadata.labels', LABEL_RESCUE),
        ),
      }
    : undefined;
}
