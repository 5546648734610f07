import {
  Advice,
  ADVICE_REASONS,
  ADVICE_SEVERITIES,
  AdviceCounts,
  AdviceItem,
  AdviceReason,
  ANNOTATION_DISMISSED_RECOMMENDATIONS,
  AppInputs,
  AppView,
  dataSurvival,
  listFirst,
  splitNames,
  toYaml,
} from '../common';
import { whyNotReplacePods } from '../operations/judge/vetAdvice';
import { assessConsul } from '../status/consul/assessConsul';
import { isConsulChart, PACING_GUIDE } from '../status/consul/helmChart';
import {
  expectedVoters,
  outsideServers,
} from '../status/consul/outsideServers';
import { AssessContext } from '../status/context';
import { createContext } from '../status/createContext';
import {
  describeApp,
  lastingCopies,
  singleCopies,
  slotsWithData,
} from '../status/losses/copies';
import { openLossOf } from '../status/losses/openLoss';
import { protectionOf } from '../protection/protectionOf';
import { declaredTool } from '../protection/sources/snapscheduler';
import { adviseRecreation } from '../status/source/adviseRecreation';
import { describeSource } from '../status/source/describeSource';
import { findSource } from '../status/source/findSource';
import { volumeViews } from '../status/volumes/volumeViews';
import { isOpaque } from '../status/workload';
import {
  AdviceCase,
  AdviceCheck,
  AdviceFinding,
  PatchPlan,
} from './AdviceCheck';
import {
  noDisruptionBudget,
  noReadinessProbe,
  notKeptApart,
} from './checks/availability';
import { claimLeftBehind } from './checks/claimLeftBehind';
import { retentionDeletesData, sharedVolume } from './checks/claimTraps';
import { disruptionBudgetBlocks } from './checks/disruptionBudgetBlocks';
import { fewCopies } from './checks/fewCopies';
import { managedBySource } from './checks/managedBySource';
import { noBackup } from './checks/noBackup';
import { noPersistence } from './checks/noPersistence';
import { recoveryBlocked } from './checks/recoveryBlocked';
import { serviceNotHeadless } from './checks/serviceNotHeadless';
import { volumeLost } from './checks/volumeLost';
import { volumeSizeDrift } from './checks/volumeSizeDrift';
import { noIndexPage, samePage } from './checks/web';
import { agentTokenLost } from './consul/agentTokenLost';
import { certificateExpires } from './consul/certificateExpires';
import {
  cannotRejoin,
  leaderProbe,
  noBootstrapExpect,
  probeOnWrongPort,
  readinessBlocksStart,
} from './consul/clusterStart';
import { joinsOtherNamespace } from './consul/joinsOtherNamespace';
import { doesNotLeave, leaveCannotWork, leaveCutShort } from './consul/leave';
import { readyBeforeVoting } from './consul/readyBeforeVoting';
import { rollingRestartCommands } from './consul/rollingRestart';
import {
  evenServers,
  minQuorumZero,
  wrongBootstrapExpect,
} from './consul/serverCount';
import { patchCommands } from './patch';

/**
 * Whether all Raft servers belong to this StatefulSet. This common case saves a
 * second assessment per count.
 */
function isSelfContained({ inputs, slots }: AssessContext): boolean {
  const voters = inputs.raft?.servers;
  return (
    voters?.every(({ node }) => slots.some(it => it.name === node)) ?? false
  );
}

function createAdviceCase(context: AssessContext): AdviceCase {
  const { set } = context;
  const found = findSource(set);
  const outside =
    set.app.kind === 'consul' && !isSelfContained(context)
      ? outsideServers(context, assessConsul(context))
      : [];
  return {
    context,
    set,
    outside,
    voters: expectedVoters(context, outside),
    kind: set.app.kind,
    ...(set.app.consul && { consul: set.app.consul }),
    ...(found && { source: found.source }),
    object: {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      namespace: set.namespace,
      name: set.name,
    },
    name: `StatefulSet/${set.name}`,
  };
}

/** All checks. Findings of equal severity keep this order. */
export const ADVICE_CHECKS: readonly AdviceCheck[] = [
  managedBySource,
  volumeLost,
  claimLeftBehind,
  certificateExpires,
  recoveryBlocked,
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
  disruptionBudgetBlocks,
  noReadinessProbe,
  readyBeforeVoting,
  retentionDeletesData,
  minQuorumZero,
  agentTokenLost,
  noBackup,
  fewCopies,
  volumeSizeDrift,
  serviceNotHeadless,
  noIndexPage,
  samePage,
];

/** The codes in the annotation, in their canonical spelling if they are known. */
function dismissedCodes({ set }: AdviceCase): string[] {
  return splitNames(
    set.annotations[ANNOTATION_DISMISSED_RECOMMENDATIONS] ?? '',
  ).map(
    code =>
      ADVICE_REASONS.find(
        it => it.toLowerCase() === code.toLowerCase().replace(/[-_]/g, ''),
      ) ?? code,
  );
}

/** Returns the findings, most severe first, and the skipped checks. */
function runChecks(subject: AdviceCase): {
  findings: Array<AdviceFinding & { reason: AdviceReason }>;
  notChecked: Advice['notChecked'];
} {
  const findings: Array<AdviceFinding & { reason: AdviceReason }> = [];
  const notChecked: Advice['notChecked'] = [];
  // A dismissal on the StatefulSet would hide every later loss.
  const dismissed = dismissedCodes(subject).filter(it => it !== 'VolumeLost');
  // Stored annotations have this code, which `NoBackup` had for apps other than Consul.
  if (dismissed.includes('SingleCopy') && subject.kind !== 'consul')
    dismissed.push('NoBackup');
  for (const { reason, check } of ADVICE_CHECKS) {
    const result = check(subject);
    if (!result) continue;
    if ('notChecked' in result) {
      notChecked.push({ reason, why: result.notChecked });
    } else {
      findings.push({
        reason,
        ...result,
        ...(dismissed.includes(reason) && { isDismissed: true }),
      });
    }
  }
  const rank = (each: AdviceFinding) =>
    ADVICE_SEVERITIES.indexOf(each.severity);
  findings.sort((a, b) => rank(a) - rank(b));
  return { findings, notChecked };
}

/**
 * What the board and the fleet show beside an app's status. `ManagedBySource`
 * and dismissed recommendations do not count.
 */
export function overviewOf(
  inputs: AppInputs,
  context = createContext(inputs),
): { advice: AdviceCounts } & Pick<
  AppView,
  | 'adviceReasons'
  | 'protection'
  | 'hasSingleCopy'
  | 'hasUnknownCopies'
  | 'hasBackupTool'
  | 'description'
  | 'copies'
  | 'keptStorage'
  | 'hasOneRevision'
> {
  const subject = createAdviceCase(context);
  const open = runChecks(subject).findings.filter(
    it => it.reason !== 'ManagedBySource' && !it.isDismissed,
  );
  const advice: AdviceCounts = { high: 0, medium: 0, low: 0 };
  for (const { severity } of open) advice[severity] += 1;
  // Only `NoPersistence` is about data that does not outlive its pod.
  const isAccepted =
    dismissedCodes(subject).includes('SingleCopy') &&
    !open.some(it => it.reason === 'NoPersistence');
  const tool = declaredTool(context);
  const single =
    isAccepted || tool || subject.consul?.snapshotAgent
      ? undefined
      : singleCopies(context);
  // The replicas of an app that has lost data still copy each other, but not that data.
  const loss = openLossOf(context);
  const copies = loss ? 0 : lastingCopies(context);
  const description = isOpaque(context.set) && describeApp(context);
  const kept = context.slots.length === 0 ? slotsWithData(context) : [];
  return {
    advice,
    protection: protectionOf(context),
    ...(open.length > 0 && { adviceReasons: open.map(it => it.reason) }),
    ...(single?.isCertain && { hasSingleCopy: true }),
    ...(single?.isCertain === false && { hasUnknownCopies: true }),
    ...(tool && { hasBackupTool: true }),
    ...(description && !(loss && description.data) && { description }),
    ...(copies > 1 && { copies }),
    ...(kept.length > 0 && {
      keptStorage: dataSurvival(
        kept.map(slot => ({
          volumes: volumeViews(context, slot).filter(it => it.claim),
        })),
      ),
    }),
    ...(inputs.controllerRevisions.length === 1 && { hasOneRevision: true }),
  };
}

/** Where HashiCorp's Helm chart takes each change. */
const IN_CHART: Partial<Record<AdviceReason, string>> = {
  DoesNotLeave: 'server.extraConfig',
  MinQuorumZero: 'server.extraConfig',
  EvenServers: 'server.replicas',
  BootstrapExpectUnlikeReplicas: 'server.bootstrapExpect',
  NotKeptApart: 'server.affinity',
  NoDisruptionBudget: 'server.disruptionBudget',
  DisruptionBudgetBlocks: 'server.disruptionBudget',
};

function chartHint({ set }: AdviceCase, reason: AdviceReason): string {
  if (!isConsulChart(set)) return '';
  const pacing = ` If that changes the pod template, follow ${PACING_GUIDE}.`;
  if (reason === 'ReadyBeforeVoting')
    return ` The chart has no value for this, so apply the patch with a post-renderer.${pacing}`;
  const value = IN_CHART[reason];
  if (!value) return '';
  return ` Use the chart value ${value}.${value === 'server.disruptionBudget' ? '' : pacing}`;
}

function whereOf({ source, object }: AdviceCase, patch?: PatchPlan): string {
  const { kind, namespace, name } = patch?.object ?? object;
  if (patch?.type === 'create') {
    return `A new object, ${kind} ${namespace}/${name}.${
      source ? " It belongs with the app's other manifests." : ''
    }`;
  }
  if (source?.isInferred) {
    return `In ${describeSource(source)} if it exists, otherwise in the StatefulSet's manifest.`;
  }
  if (source) {
    return `In ${describeSource(source)}. A change made only in the cluster is reverted.`;
  }
  return `In ${kind} ${namespace}/${name} and in its manifest.`;
}

/** A change of the replica count can come with a new template too. */
function replacesPods({ set }: AdviceCase, patch: PatchPlan): boolean {
  if (set.updateStrategy === 'OnDelete' || patch.remakes) return false;
  return (
    patch.object.kind === 'StatefulSet' &&
    /"\/spec\/template\/|"template":/.test(JSON.stringify(patch.body()))
  );
}

function toItem(
  subject: AdviceCase,
  finding: ReturnType<typeof runChecks>['findings'][number],
): AdviceItem {
  const { patch, preconditions = [], commands, ...rest } = finding;
  const item: AdviceItem = {
    where: whereOf(subject, patch) + chartHint(subject, finding.reason),
    ...rest,
  };
  if (!patch) return commands ? { ...item, commands } : item;
  const recreation =
    patch.remakes && patch.object.kind === 'StatefulSet'
      ? adviseRecreation(subject.context)
      : undefined;
  if (recreation?.isLeftToOperator)
    return { ...item, where: "In the operator's own procedure." };
  const { body, ...target } = patch;
  item.patch = {
    ...target,
    yaml: toYaml(body()),
  };
  const isMove = finding.reason === 'NoPersistence';
  const refusal =
    (isMove || replacesPods(subject, patch)) &&
    whyNotReplacePods(subject.context.inputs, isMove);
  if (refusal) {
    item.remedy = `Do not apply this yet, because it replaces the pods. ${refusal} After that: ${item.remedy}`;
  } else if (!subject.source) {
    // A tool that manages the objects would revert a kubectl change.
    item.commands = [
      ...preconditions,
      ...(recreation?.protect ? [recreation.protect] : []),
      ...rollingRestartCommands(subject, patch, patchCommands(patch)),
      ...(commands ?? []),
    ];
  }
  return item;
}

/**
 * Recommends changes that make an app more resilient, each with its reason,
 * risk and fix. Checks the StatefulSet's spec, not pods of an earlier revision.
 * A check that lacks data is listed as skipped.
 *
 * Pure; does not throw.
 */
export function advise(inputs: AppInputs): Advice {
  const subject = createAdviceCase(createContext(inputs));
  const { findings, notChecked } = runChecks(subject);
  const unknown = dismissedCodes(subject).filter(
    code => !ADVICE_REASONS.some(it => it === code),
  );
  return {
    ...(unknown.length > 0 && {
      annotationError: `Annotation ${ANNOTATION_DISMISSED_RECOMMENDATIONS} has unknown codes, which are ignored: ${listFirst(unknown)}.`,
    }),
    items: findings.map(finding => toItem(subject, finding)),
    notChecked,
    // Only the recommendation can say that a source is a guess.
    ...(subject.source &&
      !subject.source.isInferred && { source: subject.source }),
  };
}
