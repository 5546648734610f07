import {
  AppInputs,
  inPresent,
  RepairAction,
  StatefulSetFacts,
} from '../../common';
import { createForecastCase } from '../../forecast/ForecastCase';
import { IdentitySlot } from '../../status/context';
import { isLive } from '../../status/contextQueries';
import { isReady } from '../../status/identityState';
import { createOperationCase } from '../facts/OperationCase';
import { NEW_REVISION } from '../steps/effects';
import { judgePlan, SHARED_CHECKS, SharedCheck } from './judgePlan';
import { noOtherActorGuard } from './prechecks/commonGuards';
import { refuseEarlyRollout } from './prechecks/earlyRollout';
import { roundsOf } from './Round';

/** What a create request does to an existing StatefulSet. */
export interface Rerun {
  /** The StatefulSet as it would be. */
  after: StatefulSetFacts;
  /** Whether its pod template changes. */
  replaces: boolean;
}

/** A create request as the actions that have the same effects. */
export function actionsOfRerun(
  { statefulSet: set, now }: AppInputs,
  { after: { replicas }, replaces }: Rerun,
): RepairAction[] {
  const changes = [
    ...(replicas === set.replicas ? [] : [{ replicas }]),
    ...(replaces && set.updateStrategy !== 'OnDelete'
      ? [{ restartedAt: now, from: set.status.updateRevision ?? '' }]
      : []),
  ];
  return changes.flatMap((change): RepairAction[] => [
    { type: 'change-set', setUid: set.uid, change },
    { type: 'await', until: 'ready' },
  ]);
}

/**
 * The pods that the last change of the template broke, if a rollout replaces
 * them before any other, and all other replicas are healthy.
 */
export function podsToCorrect(inputs: AppInputs): string[] {
  const { context, view, identities } = createForecastCase(inputs);
  const { updateRevision, currentRevision } = context.set.status;
  const isWorking = ({ ordinal, pod }: IdentitySlot) => {
    const { member } = identities.get(ordinal) ?? {};
    return (
      pod &&
      isReady(pod) &&
      !pod.deletionTimestamp &&
      (view.kind !== 'consul' ||
        (member?.voter !== false &&
          ['leader', 'follower'].includes(member?.raft ?? '')))
    );
  };
  const first = context.slots.findIndex(slot => !isWorking(slot));
  const pods =
    first < 0 ? [] : context.slots.slice(first).flatMap(({ pod }) => pod ?? []);
  const isCorrection =
    isLive(context, 'pods') &&
    pods.every(pod => !isReady(pod) && pod.revision === updateRevision) &&
    // Servers that never started have no quorum to lose.
    (view.kind !== 'consul' ||
      (first === 0
        ? pods.every(({ containers }) =>
            containers.every(
              it =>
                it.state !== 'running' &&
                // Without a PVC, a server that has crashed may hold the only copy of its data.
                (it.init ||
                  context.set.claimTemplates.length > 0 ||
                  (it.state === 'waiting' && it.restartCount === 0)),
            ),
          )
        : updateRevision !== currentRevision && view.quorum?.leader));
  return isCorrection ? pods.map(({ name }) => name) : [];
}

/** What the present template's pods cannot do says nothing about whether the new ones start. */
function forNewTemplate({ guard, check }: SharedCheck): SharedCheck {
  if (guard !== 'CanStart') return { guard, check };
  return {
    guard,
    check: (subject, rounds) =>
      check(
        subject,
        rounds.map(round => ({ ...round, revision: NEW_REVISION })),
      ),
  };
}

/** What stops a create request, and what it only has to know. */
interface RerunJudgement {
  /** The prechecks that do not pass. */
  refusals: string[];
  /** The risks and losses that only the approval of an operation can accept. */
  unaccepted: string[];
  /** The edits of pages that are lost with the pods. */
  lostPages?: string;
  warnings: string[];
}

/** Gives a create request the prechecks, risks and loss of an operation with the same effects. */
export function judgeRerun(inputs: AppInputs, rerun: Rerun): RerunJudgement {
  const { statefulSet: set } = inputs;
  const { minReadySeconds, separation, replicas, app } = rerun.after;
  const subject = createOperationCase({
    ...inputs,
    statefulSet: {
      ...set,
      minReadySeconds,
      separation,
      placement: rerun.after.placement,
      scheduling: rerun.after.scheduling,
      app: { ...set.app, bootstrapExpect: app.bootstrapExpect },
    },
  });
  const actions = actionsOfRerun(inputs, rerun);
  // The other checks would count the broken pods as down throughout.
  const isCorrection =
    rerun.replaces &&
    replicas >= set.replicas &&
    podsToCorrect(inputs).length > 0;
  const { guards, risks, loss, notes } = judgePlan(
    subject,
    actions.map(action => ({
      sentence: '',
      commands: [],
      expects: '',
      action,
    })),
    undefined,
    isCorrection
      ? SHARED_CHECKS.filter(({ guard }) => guard === 'DataKept')
      : SHARED_CHECKS.map(it => (rerun.replaces ? forNewTemplate(it) : it)),
  );
  const rounds = roundsOf(subject.context, actions);
  const isFix =
    isCorrection ||
    subject.view.verdict.reason === 'RolloutStuck' ||
    subject.failedUpdates.length > 0;
  if (actions.length > 0 && !isCorrection)
    guards.push(noOtherActorGuard(subject, { expectsRollout: isFix }));
  // `early` reports the precheck that only needs time.
  const refusals = guards
    .filter(it => it.outcome !== 'pass' && !it.passesAt)
    .map(it => it.sentence);
  // The request replaces any pending revision.
  const taken = risks.filter(it => it.code !== 'PendingRevision');
  const unaccepted = taken.filter(it => it.isRequired).map(it => it.sentence);
  const warnings = taken.filter(it => !it.isRequired).map(it => it.sentence);
  warnings.push(...notes.map(inPresent));
  // Consul must also be healthy now, which the present minReadySeconds decides.
  const waiting =
    subject.consul && set.minReadySeconds > minReadySeconds
      ? createForecastCase(inputs)
      : subject;
  const early = refuseEarlyRollout(waiting, rounds)?.sentence;
  if (early) (isFix ? warnings : refusals).push(early);
  if (loss && !loss.isPagesOnly) unaccepted.push(loss.sentence);
  const lostPages = loss?.isPagesOnly ? loss.sentence : undefined;
  return { refusals, unaccepted, lostPages, warnings };
}
