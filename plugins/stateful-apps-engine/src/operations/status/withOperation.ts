import {
  appUidOf,
  AppVerdict,
  AppView,
  hasTrait,
  IdentityView,
  isWorse,
  OperationView,
  RepairRun,
  wholeSeconds,
} from '../../common';
import { Assessment } from '../../status/assessApp';
import { createContext } from '../../status/createContext';
import { evidence } from '../../status/evidence';
import { nextStep, operatorStep } from '../../status/nextStep';
import { describeStopping } from '../../status/rollout/describeStopping';
import { THRESHOLDS } from '../../status/thresholds';
import {
  blockedClients,
  findLeftover,
  Leftover,
  leftPartition,
  leftPods,
} from '../planners/finish/unfinished';
import { blockedServices } from '../planners/quorum/steps/clients';
import { describeWait } from '../run/waits';
import { currentStep } from '../steps/progress';
import { Activity } from './activity';
import { chooseNextStep, outranksLeftover } from './chooseNextStep';
import { escalateOutage } from './escalateOutage';
import {
  ExpectedEffects,
  expectedEffects,
  explainsReplica,
  isDisturbing,
  SETTLE_MS,
} from './expectedEffects';
import {
  activityOf,
  describeClients,
  describeCopy,
  describeData,
  describeNext,
  describeStep,
  whyBlocked,
  whyOverdue,
} from './progress';

const join = (...sentences: Array<string | undefined>): string =>
  sentences.filter(Boolean).join(' ');

function operationView(
  run: RepairRun,
  state: OperationView['state'],
): OperationView {
  return {
    id: run.id,
    repair: run.request.repair,
    state,
    step: currentStep(run) + 1,
    steps: run.steps.length,
  };
}

/** The worst status that the run does not explain. */
function findFault(
  { view, replicas }: Assessment,
  expected: ExpectedEffects,
): AppVerdict | undefined {
  const { verdict } = view;
  if (verdict.state === 'healthy') return undefined;
  const faults = replicas.flatMap((replica, index): AppVerdict[] => {
    const { ordinal, name } = view.identities[index];
    if (
      replica.state === 'healthy' ||
      explainsReplica(expected, ordinal, replica)
    )
      return [];
    const { state, mode: reason, sentence, since, next } = replica;
    return [
      {
        state,
        reason,
        sentence: `${name}: ${sentence}`,
        since,
        next,
        evidence: replica.evidence,
      },
    ];
  });
  const isExpected =
    expected.reasons.has(verdict.reason) ||
    ((verdict.reason.startsWith('Volume') || expected.givenUp.size > 0) &&
      faults.every(it => it.reason !== verdict.reason) &&
      replicas.some(it => it.mode === verdict.reason));
  // Another fault may be the cause of an outage that the run could also explain.
  const isOutage =
    faults.length > 0 && hasTrait(verdict.reason, 'healing-outage');
  if (!isExpected || isOutage) return verdict;
  return faults.find(
    fault => !faults.some(it => isWorse(it.state, fault.state)),
  );
}

/** Replaces a replica's alarm, and its advice, if the run causes or resolves it. */
function inProgress(identity: IdentityView, isSwapped: boolean): IdentityView {
  if (identity.state !== 'needs-person' && !isSwapped) return identity;
  const { pod, volumes } = identity;
  return {
    ...identity,
    state: 'healing',
    reason: 'OperationRunning',
    sentence: isSwapped
      ? 'The operation is replacing its PVC.'
      : 'Waiting for the operation.',
    next: undefined,
    pod: pod && { ...pod, reason: undefined, message: undefined },
    volumes: volumes.map(it =>
      isSwapped && it.claim
        ? {
            ...it,
            claim: { ...it.claim, why: undefined, deletionAt: undefined },
          }
        : it,
    ),
  };
}

function duringRun(
  run: RepairRun,
  assessment: Assessment,
  facts: { stall?: string; isBlocked?: boolean },
): AppView {
  const { inputs, view, replicas } = assessment;
  const { stall, isBlocked } = facts;
  const obstacle = whyBlocked(run, inputs.now);
  const context = createContext(inputs);
  const expected = expectedEffects(run, assessment, context);
  const affected = context.slots.flatMap(({ ordinal, pod }) =>
    pod && expected.replaced.has(ordinal) ? pod : [],
  );
  const fault = findFault(assessment, expected);
  const step = currentStep(run);
  // After a fault, what the journal says about the data may no longer be true.
  const progress = join(
    describeStep(run),
    stall ?? describeCopy(run, inputs.now),
    fault ? undefined : describeData(run),
    describeClients(run, view, isBlocked),
    describeStopping(affected, inputs.now),
  );
  const own = {
    since: wholeSeconds(run.approvedAt),
    evidence: [
      evidence(`repair/${run.id}`, 'step', step + 1),
      ...view.verdict.evidence,
    ],
  };
  let verdict: AppVerdict;
  if (
    stall &&
    fault?.state !== 'needs-person' &&
    !hasTrait(fault?.reason, 'healing-outage')
  ) {
    verdict = {
      ...own,
      state: 'needs-person',
      reason: 'OperationStalled',
      sentence: join(progress, fault?.sentence),
      next: operatorStep(
        stall === obstacle
          ? 'Remove the obstacle. The operation then tries again by itself.'
          : "Open the operation to see what it waits for. If it reports nothing, check the backend's log and database.",
      ),
    };
  } else if (fault) {
    // No second operation can start, so none is suggested.
    const isRemedy =
      fault.reason === 'VolumeLost' &&
      fault.next?.requests?.some(it => it.repair === run.request.repair);
    const next = isRemedy
      ? nextStep(describeNext(run))
      : fault.next && { ...fault.next, requests: undefined };
    verdict = { ...fault, sentence: join(fault.sentence, progress), next };
  } else {
    verdict = {
      ...own,
      state: 'healing',
      reason: 'OperationRunning',
      sentence: join(progress, describeWait(inputs)),
      next: nextStep(describeNext(run)),
    };
  }
  const identities = view.identities.map((identity, index) => {
    const { ordinal, state, waitsFor } = identity;
    const isSwapped = expected.swapped.has(ordinal);
    const isExplained =
      state !== 'healthy' &&
      (!stall || stall === obstacle) &&
      (isSwapped || fault?.state !== 'needs-person') &&
      explainsReplica(expected, ordinal, replicas[index]);
    const shown = isExplained ? inProgress(identity, isSwapped) : identity;
    return waitsFor && identity.pod && view.set.updateStrategy
      ? { ...shown, waitsFor: 'its turn in the operation' }
      : shown;
  });
  return {
    ...view,
    verdict: { ...verdict, checked: view.verdict.checked },
    identities,
    operation: operationView(run, 'running'),
  };
}

function withLeftover(
  view: AppView,
  leftover: Leftover,
  run?: RepairRun,
): AppView {
  const { verdict } = view;
  const sentence = join(
    run &&
      `${activityOf(run)} stopped at step ${currentStep(run) + 1} of ${run.steps.length}.`,
    leftover.sentence,
  );
  return {
    ...view,
    ...(run && { operation: operationView(run, 'unfinished') }),
    verdict: outranksLeftover(verdict)
      ? { ...verdict, sentence: join(verdict.sentence, sentence) }
      : {
          state: 'needs-person',
          reason: 'OperationUnfinished',
          checked: verdict.checked,
          sentence: join(
            sentence,
            verdict.reason === 'Healthy' ? undefined : verdict.sentence,
          ),
          ...(run?.endedAt && { since: wholeSeconds(run.endedAt) }),
          evidence: [...leftover.evidence, ...verdict.evidence],
        },
  };
}

/** What an operation left behind, with its run if that is known. */
function firstLeftover(
  assessment: Assessment,
  stopped: RepairRun[],
  held: string[],
): { leftover?: Leftover; run?: RepairRun } {
  for (const run of stopped) {
    const leftover = findLeftover(run, assessment);
    if (leftover) return { leftover, run };
  }
  const leftover =
    held.length > 0
      ? blockedClients(assessment.view.ref.namespace, held)
      : (leftPartition(assessment) ?? leftPods(assessment.inputs));
  return { leftover };
}

function atRest(
  assessment: Assessment,
  latest: RepairRun | undefined,
  stopped: RepairRun[],
  held: string[],
): AppView {
  const { view } = assessment;
  if (view.verdict.reason === 'Deleting') return view;
  const { leftover, run } = firstLeftover(assessment, stopped, held);
  const status = leftover ? withLeftover(view, leftover, run) : view;
  const next = chooseNextStep(assessment, latest, leftover);
  return next === status.verdict.next
    ? status
    : { ...status, verdict: { ...status.verdict, next } };
}

/**
 * The status that users, alerts and programs get: the assessment, combined with
 * what this plugin is doing to the app. Prechecks, the runner and backups use the
 * assessment alone.
 *
 * @internal
 */
export function withOperation(
  assessment: Assessment,
  activity: Activity,
): AppView {
  const { inputs, view } = assessment;
  const { latest, stopped = [], isAbandoned } = activity;
  const isOwn = ({ setUid }: RepairRun) =>
    setUid === appUidOf(inputs.statefulSet);
  const held = blockedServices(inputs);
  const isBlocked =
    held.length > 0 ||
    (inputs.freshness.some(
      it => it.resource === 'services' && it.state === 'live',
    )
      ? false
      : undefined);
  const run = latest && isOwn(latest) ? latest : undefined;
  if (run?.state === 'running') {
    const stall = isAbandoned
      ? 'No backend is working on it.'
      : (whyBlocked(run, inputs.now) ?? whyOverdue(run, inputs));
    if (stall || isDisturbing(run, createContext(inputs)))
      return escalateOutage(
        duringRun(run, assessment, { stall, isBlocked }),
        assessment,
      );
  }
  const isSettling =
    run?.state === 'done' &&
    view.verdict.state === 'needs-person' &&
    Date.parse(inputs.now) - Date.parse(run.endedAt ?? '') < SETTLE_MS;
  const settling = isSettling && duringRun(run, assessment, { isBlocked });
  if (settling && settling.verdict.reason === 'OperationRunning')
    return settling;
  const status = atRest(assessment, run, stopped.filter(isOwn), held);
  return wasPlanned(assessment, run)
    ? status
    : escalateOutage(status, assessment);
}

/** An outage that began during a successful run counts only from the end of that run. */
function wasPlanned({ inputs, overdue }: Assessment, run?: RepairRun): boolean {
  return (
    run?.state === 'done' &&
    Date.parse(overdue?.since ?? '') > Date.parse(run.approvedAt) - 1_000 &&
    Date.parse(inputs.now) - Date.parse(run.endedAt ?? '') <
      THRESHOLDS.outage &&
    isDisturbing(run, createContext(inputs))
  );
}
