import {
  AppRef,
  asSentence,
  classifyAdmission,
  grantFix,
  GuardResult,
  isAdmissionOutage,
  isDeniedBy,
  isPolicyDenial,
  isQuotaExceeded,
  listFirst,
  NAME_THE_POLICY,
  RepairPlan,
  RepairRisk,
  shellCommand,
} from '../../../common';
import { evidence } from '../../../status/evidence';
import {
  describeWrite,
  DryRuns,
  PlannedWrite,
} from '../../steps/writes/PlannedWrite';
import {
  findExceededQuota,
  fitsAsReplacement,
  needsQuotas,
} from '../../steps/writes/quotas';
import { createRisk } from '../riskRules';

type Answer = DryRuns['answers'][number];

/** What the dry runs mean for a plan. */
export interface WriteJudgement {
  /** Absent if the API server answered no dry run, or if there is a `warning`. */
  guard?: GuardResult;
  risks: RepairRisk[];
  notChecked: string[];
  /** The API server's message, if it rejects a replica's pod. */
  podRejection?: string;
  /** What policies have rejected that a controller would send, and the fix. */
  warning?: string;
  /** Set if all that stands in the way are policies against this plugin's own writes, which may admit another account. */
  mayAdmitOthers?: boolean;
}

/** The plan whose writes are judged. */
interface JudgedPlan extends Pick<RepairPlan, 'steps' | 'strategy'> {
  /** Set if the loss that the plan answers has not happened. */
  isTrial?: boolean;
}

const messageOf = ({ result }: Answer): string => result.error?.message ?? '';

function isReplicaPod(write: PlannedWrite): boolean {
  const { request, isByController, standsInFor } = write;
  return Boolean(
    isByController &&
    !standsInFor &&
    request.verb === 'create' &&
    request.resource === 'pods',
  );
}

/** The deletion of a temporary pod can never be dry-run, so listing it says nothing about this plan. */
function isCleanup({ isLater, request }: PlannedWrite): boolean {
  return Boolean(
    isLater && request.verb === 'delete' && request.resource === 'pods',
  );
}

/** Among the plan's own gaps, a rollback's deletion would read as one of its steps. */
function isUntriedRollback({ write }: Answer): boolean {
  return Boolean(write.isLater && write.isRollback);
}

function describeRollback(answers: readonly Answer[]): string {
  const writes = answers
    .filter(isUntriedRollback)
    .map(it => describeWrite(it.write));
  return writes.length > 0
    ? ` Not checked, and needed only for a rollback: ${listFirst(writes)}.`
    : '';
}

/** A policy can tell a controller from the dry run's sender, so it may admit the real write. */
function mayBeAdmitted(answer: Answer): boolean {
  return Boolean(
    answer.write.isByController && isPolicyDenial(messageOf(answer)),
  );
}

/** Whether the plan deletes data, or a PVC in use, before it knows that the replica returns. */
function needsAdmission({ strategy, steps }: JudgedPlan): boolean {
  return (
    strategy === 'save-and-rebuild' ||
    steps.some(({ action }) =>
      ['delete-claim', 'reserve-volume'].includes(action?.type ?? ''),
    )
  );
}

/** Why a failed dry run does not show that the real write would be rejected. */
function doubtOf(
  { write, result: { error, isNameTaken } }: Answer,
  isRecovery: boolean,
  senderOnlyPolicies: DryRuns['senderOnlyPolicies'],
): string | undefined {
  if (write.isLater) return 'An earlier step has yet to create the object.';
  if (!error) return undefined;
  const { reason, message } = error;
  const quoted = asSentence(message);
  if (write.isByController && isPolicyDenial(message))
    return isDeniedBy(message, senderOnlyPolicies)
      ? `Kubernetes sends it under its own identity, and statefulApps.senderOnlyPolicies names the rule that rejected the dry run: ${quoted}`
      : undefined;
  // While a webhook is down, a stopped pod does not return. A recovery saves its data first, and then asks again.
  if (isAdmissionOutage(message))
    return isReplicaPod(write) && !isRecovery ? undefined : quoted;
  if (
    reason === 'throttled' ||
    classifyAdmission(message, write.createsAccount) === 'unknown'
  )
    return quoted;
  const { replaces = isNameTaken ? 1 : 0 } = write;
  return replaces > 0 && fitsAsReplacement(message, replaces)
    ? 'A quota has room only once an earlier step has deleted its predecessor.'
    : undefined;
}

function quote(answer: Answer): string {
  const { write } = answer;
  const message = asSentence(messageOf(answer));
  if (mayBeAdmitted(answer))
    return `The API server rejected ${describeWrite(write)} in a dry run: ${message}`;
  return isReplicaPod(write)
    ? `The API server would reject a new pod ${write.request.name}: ${message}`
    : `The API server would reject ${describeWrite(write)}: ${message}`;
}

function fixOf({ write, result }: Answer): string {
  const { message = '' } = result.error ?? {};
  const exemption = "ask the cluster's administrator for an exemption";
  if (isAdmissionOutage(message)) return 'Try again once that has recovered.';
  if (isQuotaExceeded(message))
    return 'Raise the quota, or free a share of it.';
  if (isReplicaPod(write))
    return `The pod template must meet the rule. If it cannot, or if changing it would replace the last copy of the data, ${exemption}.`;
  if (write.isByController && write.request.verb === 'create')
    return `The StatefulSet's PVC template does not meet the rule, and Kubernetes allows no change to it, so ${exemption}.`;
  if (message.includes('security context constraint'))
    return "Ask the cluster's administrator to grant the repair ServiceAccount the SCC of the app's pods in this namespace.";
  return write.hasDefaults
    ? `If the rule requires a label or an annotation, have it added to statefulApps.defaultLabels or statefulApps.defaultAnnotations. Otherwise, ${exemption}.`
    : `To continue, ${exemption}.`;
}

function refusalOf(answer: Answer, plan: JudgedPlan): GuardResult {
  const { write, result } = answer;
  const { resource, name, verb } = write.request;
  const object = `${resource}/${name}`;
  const isAvoidable =
    plan.isTrial &&
    plan.strategy === 'save-and-rebuild' &&
    (write.hasDefaults || resource === 'services');
  const sentences = [
    quote(answer),
    fixOf(answer),
    mayBeAdmitted(answer) && NAME_THE_POLICY,
    isAvoidable &&
      'Or select Move Consul onto PVCs while the app is healthy: a repair on PVCs needs no rescue pod, and changes no Service.',
  ];
  return {
    // A rejected replica is a pod that would not start, and gets that precheck's remedies.
    guard: isReplicaPod(write) ? 'CanStart' : 'Admitted',
    outcome: 'fail',
    sentence: sentences.filter(Boolean).join(' '),
    evidence: [evidence(object, `dry run: ${verb}`, result.error?.message)],
  };
}

function mib(bytes: number | undefined): string {
  return bytes ? `${Math.round(bytes / 2 ** 20)}Mi` : 'no limit';
}

/** A pod that was resized in place, or that predates a LimitRange, does not pass its memory on. */
function memoryRisks(answers: readonly Answer[]): RepairRisk[] {
  const reduced = answers.flatMap(({ write, result }) =>
    (write.predecessors ?? []).flatMap(
      ({ pod, container, memoryLimitBytes: now }) => {
        const { memoryLimitBytes: next } =
          (container
            ? result.containers?.find(it => it.name === container)
            : result) ?? {};
        const subject = container
          ? `container ${container} of ${pod}`
          : `pod ${pod}`;
        return next && next < (now || Infinity)
          ? `${subject} from ${mib(now)} to ${mib(next)}`
          : [];
      },
    ),
  );
  if (reduced.length === 0) return [];
  const sentence = `A new pod gets a lower memory limit than the running pod has: ${listFirst([...new Set(reduced)])}. It may be OOMKilled at each start. If the app needs the memory, raise the limit in the pod template.`;
  return [createRisk('MemoryReduced', { sentence })];
}

/** One sentence per cause. Messages that differ only in the object's name have one cause. */
function describeDoubts(doubts: ReadonlyMap<Answer, string>): string[] {
  const causes = new Map<string, { why: string; writes: Set<string> }>();
  for (const [{ write }, why] of doubts) {
    const key = why.replaceAll(write.request.name, '');
    if (!causes.has(key)) causes.set(key, { why, writes: new Set() });
    causes.get(key)!.writes.add(describeWrite(write));
  }
  return [...causes.values()].map(
    ({ why, writes }) =>
      `Whether the API server admits ${listFirst([...writes])}. ${why}`,
  );
}

/** The first answer with each message. Messages that differ only in the object's name are equal. */
function byMessage(answers: readonly Answer[]): Map<string, Answer> {
  const found = new Map<string, Answer>();
  for (const answer of answers) {
    const key = messageOf(answer).replaceAll(answer.write.request.name, '…');
    if (!found.has(key)) found.set(key, answer);
  }
  return found;
}

function warningOf(answers: readonly Answer[]): string | undefined {
  if (answers.length === 0) return undefined;
  const quotes = [...byMessage(answers).values()].map(quote).join(' ');
  const effect =
    answers[0].write.request.verb === 'create'
      ? 'a replica that stops does not return, and no new replica starts'
      : 'the operation cannot finish';
  return `${quotes} Kubernetes sends this write under its own identity, which the rule may admit. If it does not, ${effect}. ${fixOf(answers[0])} ${NAME_THE_POLICY}`;
}

/**
 * A definite rejection of a write that the run needs refuses a plan. A rejected
 * stand-in is a risk, and so is a policy's rejection of a controller's write,
 * unless data depends on that write. Any other failure is listed as not checked.
 */
export function judgeWrites(
  ref: AppRef,
  { answers: all, quotas, failure, senderOnlyPolicies }: DryRuns,
  plan: JudgedPlan,
): WriteJudgement {
  if (failure) {
    const sentence = `Whether the API server admits the operation's writes. ${asSentence(failure)}`;
    return { risks: [], notChecked: [sentence] };
  }
  const answers = all.filter(
    it => !isCleanup(it.write) && !isUntriedRollback(it),
  );
  const isRecovery = Boolean(plan.strategy ?? plan.isTrial);
  const doubts = new Map<Answer, string>();
  const rejected: Answer[] = [];
  for (const answer of answers) {
    const { write, result } = answer;
    const doubt = doubtOf(answer, isRecovery, senderOnlyPolicies);
    const isDeletionDenied =
      write.request.verb === 'delete' && mayBeAdmitted(answer);
    if (doubt) doubts.set(answer, doubt);
    else if (result.error && write.ifRejected && !isDeletionDenied) {
      const message = asSentence(result.error.message);
      doubts.set(
        answer,
        `The dry run was rejected: ${message} ${write.ifRejected}`,
      );
    } else if (result.error) rejected.push(answer);
  }
  const writes = answers.map(it => it.write);
  const notChecked = describeDoubts(doubts);
  if (!quotas && needsQuotas(writes)) {
    notChecked.push(
      `Whether the ResourceQuotas allow all the writes together: the repair credential could not list them. ${grantFix('repair-checks', ref)}.`,
    );
  }
  const risks = memoryRisks(answers);
  const standIns = rejected.filter(it => it.write.standsInFor);
  const real = rejected.filter(it => !it.write.standsInFor);
  const uncertain = needsAdmission(plan) ? [] : real.filter(mayBeAdmitted);
  const warning = warningOf(uncertain);
  const rejections = [...byMessage([...uncertain, ...standIns]).keys()].sort();
  if (rejections.length > 0) {
    const sentence = [
      ...(warning ? [warning] : []),
      ...[...byMessage(standIns).values()].map(
        it => `${quote(it)} ${it.write.standsInFor}`,
      ),
    ].join(' ');
    risks.push(createRisk('WriteMayBeRejected', { sentence, rejections }));
  }
  const needed = real.find(it => !uncertain.includes(it));
  const quota = findExceededQuota(writes, quotas ?? []);
  const admitted = answers.length - doubts.size - rejected.length;
  const base = { guard: 'Admitted' as const, evidence: [] };
  let guard: GuardResult | undefined;
  if (needed) guard = refusalOf(needed, plan);
  else if (quota) {
    const command = shellCommand`kubectl -n ${ref.namespace} describe resourcequota ${quota.name}`;
    guard = { ...base, outcome: 'fail', sentence: quota.sentence, command };
  } else if (admitted > 0 && !warning) {
    const sentence = `The API server admitted ${admitted} of ${answers.length} writes in a dry run, and none that the operation needs is known to be rejected.${describeRollback(all)}`;
    guard = { ...base, outcome: 'pass', sentence };
  } else if (all.some(isUntriedRollback))
    notChecked.push(describeRollback(all).trim());
  const mayAdmitOthers =
    !quota &&
    rejected.every(
      it => !it.write.isByController && isPolicyDenial(messageOf(it)),
    ) &&
    !answers.some(it => isAdmissionOutage(messageOf(it)));
  const pod = rejected.find(it => isReplicaPod(it.write));
  return {
    guard,
    risks,
    notChecked,
    warning,
    podRejection: pod?.result.error?.message,
    mayAdmitOthers,
  };
}
