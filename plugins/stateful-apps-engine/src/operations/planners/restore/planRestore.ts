import { bringsLossBack } from '../../../backups/loss';
import { lossAfterRestore } from '../../../backups/placeBackup';
import {
  AppInputs,
  ConsulProbe,
  describeBackupTime,
  FailureMode,
  GuardResult,
  RepairPlan,
  RestoreRequest,
} from '../../../common';
import {
  createForecastCase,
  ForecastCase,
} from '../../../forecast/ForecastCase';
import { formingAdvice } from '../../../status/consul/bootstrapExpect';
import {
  chartAccessFix,
  emptyClusterFix,
} from '../../../status/consul/chartAccess';
import { readRejection } from '../../../status/consul/tokenRejection';
import { AssessContext } from '../../../status/context';
import { isLive, unknownReason } from '../../../status/contextQueries';
import { hasBackupFailed } from '../../../status/volumes/testResults';
import { showPodsCommand } from '../../facts/commands';
import { tasksAfterRestore } from '../../judge/chartTasks';
import { planWithoutSteps } from '../../judge/planWithoutSteps';
import { createRisk } from '../../judge/riskRules';
import { checkCompatibility } from './checkCompatibility';
import { checkFederation } from './checkFederation';
import { Backup, describeLoss } from './restoreLoss';
import { isPartial, restoreSteps } from './restoreSteps';

/** With these statuses, waiting for a leader would time out or hide newer data. */
const NO_LEADER_COMING: Partial<Record<FailureMode, string>> = {
  QuorumLost:
    'Quorum is lost, and Consul needs a leader to restore. Repair the quorum first: the surviving server can have newer data than any backup.',
  QuorumAway:
    'Too few servers are running to elect a leader. Bring the missing servers back first: they still have their data. If the data of a server is unreadable, copy it, then delete the PVC and the pod of that server. You can then restore, or repair the quorum if another server has data. See dist-packages/docs/backup-restore.md#if-a-server-cannot-read-its-data.',
};

const DAMAGED: GuardResult = {
  guard: 'Applies',
  outcome: 'fail',
  sentence:
    'The backup is damaged: its file was cut short or altered. Choose another backup.',
  evidence: [],
};

/**
 * Plans the restore of a backup into a Consul cluster. Pure; does not throw.
 *
 * @returns `undefined` if the app is not a Consul cluster.
 */
export function planRestore(
  inputs: AppInputs,
  request: RestoreRequest,
  source: Backup,
): RepairPlan | undefined {
  const subject = createForecastCase(inputs);
  if (!subject.consul) return undefined;
  const {
    id,
    app,
    createdAt,
    consul,
    counts,
    trigger,
    afterLossAt,
    isForeign,
  } = source;
  const backup = {
    id,
    app,
    createdAt,
    uploadedAt: source.uploadedAt,
    consul,
    counts,
    trigger,
    afterLossAt,
    isForeign,
    ...lossAfterRestore(source, source.ownBackups ?? [], inputs),
  };
  const { views } = subject.consul;
  const servers = views.map(({ slot, probe }) => ({
    name: slot.name,
    build: probe.build,
  }));
  const probes = views.map(({ probe }) => probe);
  const guards = [
    source.isDamaged ? DAMAGED : checkTarget(subject),
    // Single keys are written through the KV API, which every version accepts.
    ...(isPartial(request)
      ? []
      : [
          checkCompatibility(
            backup,
            servers,
            tokenFix(subject.context, probes),
          ),
          ...checkFederation(backup, probes),
        ]),
  ].map(guard => ({ ...guard, command: showPodsCommand(inputs.statefulSet) }));
  const plan = { ...planWithoutSteps(inputs, guards), backup };
  if (plan.refusedBy) return plan;
  const followUp = isPartial(request) ? [] : tasksAfterRestore(inputs);
  return {
    ...plan,
    why: `The backup was taken at ${describeBackupTime(backup)}, at Raft index ${consul.index}.`,
    ...describeLoss(
      request,
      { ...backup, hasSameOwners: source.hasSameOwners },
      probes,
      followUp.length > 0,
    ),
    ...(followUp.length > 0 && { followUp }),
    ...(hasBackupFailed(inputs, backup) && {
      risks: [
        createRisk('CopyFailedTest', {
          sentence: `Backup ${id} failed its restore test, so it is damaged or lacks the data.`,
        }),
      ],
    }),
    notChecked: [
      "Whether the backup's file is intact. The restore verifies that before it changes anything.",
    ],
    steps: restoreSteps(subject.context, request).filter(
      ({ action }) => action?.type !== 'accept-loss' || !bringsLossBack(backup),
    ),
    untouched: [
      'the pods and their PVCs',
      isPartial(request)
        ? "all other keys, ACL tokens, Consul's catalog and config entries"
        : 'the Raft peers, the gossip key and the TLS certificates',
    ],
  };
}

/** The fix if ACLs hide every server. An empty cluster knows no token that could be configured instead. */
function tokenFix(
  context: AssessContext,
  probes: ConsulProbe[],
): string | undefined {
  const isDenied = ({ errors }: ConsulProbe) =>
    errors.some(it => it.kind === 'acl');
  if (probes.length === 0 || !probes.every(isDenied)) return undefined;
  const { inputs } = context;
  const meanings = probes.map(it => readRejection(context, it));
  if (meanings.includes('data-lost'))
    return `The cluster has probably lost its data, which includes its tokens. ${emptyClusterFix(inputs)}`;
  if (meanings.every(it => it === 'no-leader'))
    return 'The servers cannot check tokens until they have a leader.';
  return (
    chartAccessFix(inputs) ??
    `Set a management token as \`snapshotToken\`. Servers that lost their data accept only their initial_management token. If they have none: ${emptyClusterFix(inputs)}`
  );
}

function checkTarget({ context, view, consul }: ForecastCase): GuardResult {
  const result = (outcome: GuardResult['outcome'], sentence: string) => ({
    guard: 'Applies' as const,
    outcome,
    sentence,
    evidence: outcome === 'pass' ? [] : view.verdict.evidence,
  });
  const stale = (['statefulsets', 'pods'] as const).find(
    resource => !isLive(context, resource),
  );
  if (stale) {
    const why = unknownReason(context, stale);
    return result('unknown', `The state of the app is unknown: ${why}.`);
  }
  const { deletionTimestamp, replicas } = context.set;
  if (deletionTimestamp) {
    return result('fail', 'The StatefulSet is being deleted.');
  }
  if (replicas === 0) {
    return result(
      'fail',
      '`spec.replicas` is 0. Scale the StatefulSet up first.',
    );
  }
  const forming = consul?.empty && formingAdvice(context, consul);
  if (forming && forming.requests.length > 0)
    return { ...result('fail', forming.sentence), next: forming.requests };
  const noLeader = NO_LEADER_COMING[view.verdict.reason];
  if (noLeader) return result('fail', noLeader);
  if ((consul?.leader.claimants.length ?? 0) > 1) {
    return result(
      'unknown',
      'More than one server claims to be the leader, so the restore might reach only some of the servers.',
    );
  }
  const leader = consul?.quorum.leader;
  return result(
    'pass',
    leader
      ? `${leader} is the leader.`
      : 'There is no leader yet. The restore waits for one.',
  );
}
