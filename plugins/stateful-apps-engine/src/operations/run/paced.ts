import {
  AppInputs,
  isQuorumRepair,
  isSameVersion,
  operationOf,
  RepairRun,
} from '../../common';
import { isLive } from '../../status/contextQueries';
import { isReady } from '../../status/identityState';
import { describeStopping } from '../../status/rollout/describeStopping';
import { createOperationCase } from '../facts/OperationCase';
import { judgePlan } from '../judge/judgePlan';
import { noOtherActorGuard } from '../judge/prechecks/commonGuards';
import { Condition } from './Condition';
import { pendingChange, pendingEffect } from './effects';
import { holdFor, PlanDrift } from './obstacles';

/**
 * Judges the next step of a paced rollout against the present state. Planning
 * its request again would not do: the run has changed the pod template.
 */
export function checkPacedStep(
  run: RepairRun,
  index: number,
  inputs: AppInputs,
): PlanDrift {
  const step = run.plan.steps[index];
  const { action } = step;
  const { statefulSet: set, pods } = inputs;
  if (action?.type === 'set-strategy' && !action.saved) {
    const old = pods.find(it => it.revision !== set.status.updateRevision);
    return old
      ? { stop: `${old.name} does not have the newest pod template.` }
      : {};
  }
  const isDeletion =
    action?.type === 'delete-pods' &&
    pods.some(
      pod =>
        !pod.deletionTimestamp && action.pods.some(it => it.podUid === pod.uid),
    );
  const isScaling =
    action?.type === 'change-set' &&
    !action.isPaced &&
    pendingChange(inputs, action);
  if (!isDeletion && !isScaling) return {};
  // A pod that is deleted too early would return with the old template.
  const unseen = pendingEffect(run, index, inputs);
  if (unseen) return { wait: unseen };
  const ending = describeStopping(
    pods.filter(it => (it.ordinal ?? 0) >= set.startOrdinal + set.replicas),
    inputs.now,
  );
  if (ending) return { wait: ending };
  if (isDeletion && set.updateStrategy !== 'OnDelete')
    return {
      wait: 'The update strategy is not OnDelete, so Kubernetes may replace pods too.',
    };
  const subject = createOperationCase(inputs);
  if (!isLive(subject.context, 'pods'))
    return { wait: 'The state of the pods is unknown.' };
  const { guards, risks } = judgePlan(subject, [step]);
  const refusal =
    [noOtherActorGuard(subject), ...guards].find(
      ({ outcome }) => outcome !== 'pass',
    ) ??
    // The pending revision is this run's own.
    risks.find(
      ({ code, isRequired }) =>
        isRequired &&
        code !== 'PendingRevision' &&
        !run.plan.risks?.some(it => it.code === code),
    );
  return refusal ? holdFor(refusal, run, index, inputs) : {};
}

/**
 * Healthy voters do not show what a pod runs.
 *
 * @returns `undefined` once the pods that a step awaits have the new revision and version.
 */
export function checkUpdated(
  { plan, steps }: RepairRun,
  index: number,
  { pods, probes, statefulSet }: AppInputs,
): ReturnType<Condition['check']> | undefined {
  const { action } = plan.steps[index];
  const { version } =
    steps
      .flatMap(it => it.notes)
      .filter(it => it.version)
      .at(-1) ?? {};
  for (const name of (action?.type === 'await' && action.updated) || []) {
    const pod = pods.find(it => it.name === name);
    if (pod && pod.revision !== statefulSet.status.updateRevision) {
      return {
        isMet: false,
        isHopeless: true,
        sentence: `${name} does not have the newest pod template: something else has changed the StatefulSet.`,
      };
    }
    if (!pod || !isReady(pod))
      return { isMet: false, sentence: `${name} is not ready yet.` };
    if (!version) continue;
    const probe = probes.get(pod.uid);
    const build = probe?.kind === 'consul' && probe.build;
    if (!build)
      return {
        isMet: false,
        sentence: `${name} has not reported its version yet.`,
      };
    if (!isSameVersion(build, version)) {
      return {
        isMet: false,
        isHopeless: true,
        sentence: `${name} reports Consul ${build} instead of ${version}. Its node may have cached another image under this tag, so use an exact version.`,
      };
    }
  }
  return undefined;
}

/** What a paced rollout leaves when it ends early, and how to continue. Empty if it has not paused Kubernetes' rollouts. */
export function describePause({ plan, steps, request }: RepairRun): string {
  const strategies = plan.steps.flatMap(({ action }, index) =>
    action?.type === 'set-strategy' && steps[index].outcome === 'done'
      ? [action]
      : [],
  );
  if (!strategies.at(-1)?.saved || isQuorumRepair(request)) return '';
  const next = operationOf(request).isRollback
    ? 'Fix the cause, and restart all pods to finish.'
    : 'The status shows how to finish the change or roll it back.';
  return ` The update strategy stays OnDelete, so no further pod is stopped. ${next}`;
}
