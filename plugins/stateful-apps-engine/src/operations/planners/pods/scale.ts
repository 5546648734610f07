import { RepairStep, shellCommand } from '../../../common';
import { describeMembership } from '../../../forecast/describeMembers';
import { claimsDeletedByScaling } from '../../../forecast/questions/scale';
import { canCorrectExpect } from '../../../status/consul/bootstrapExpect';
import { identityAt } from '../../../status/contextQueries';
import { withPrecautions } from '../../../status/source/adviseRecreation';
import { sharedDataVolume } from '../../../status/volumes/sharedVolumes';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { noOtherActorGuard } from '../../judge/prechecks/commonGuards';
import { planClaimSizes } from '../shared/claimSizes';
import {
  transferLeadershipSteps,
  warnOfElection,
} from '../shared/leadershipTransfer';
import { awaitHealthyStep, changeSetStep } from '../shared/steps';

function expectNotes(
  { context, outside }: OperationCase,
  replicas: number,
): string[] {
  const { bootstrapExpect = replicas } = context.set.app;
  if (bootstrapExpect === replicas || outside.length > 0) return [];
  // Two halves that cannot reach each other would each have enough servers.
  const next =
    canCorrectExpect(context) && 2 * bootstrapExpect > replicas
      ? 'A recovery corrects it if a new cluster must form.'
      : `Set it to ${replicas} afterwards. Otherwise empty servers can form no cluster, or two.`;
  return [
    `bootstrap-expect stays ${bootstrapExpect}, because a change would replace every server. ${next}`,
  ];
}

/** Changes the replica count. */
export function planScale(
  subject: OperationCase,
  replicas: number,
): OperationResult {
  const { context, view } = subject;
  const { name, replicas: before, startOrdinal } = context.set;
  if (replicas === before) {
    return failedGuard('Applies', `${name} is already scaled to ${before}.`, {
      isUnchanged: true,
    });
  }
  if (view.quorum && replicas === 0) {
    return failedGuard(
      'QuorumKept',
      subject.outside.length > 0
        ? `The Consul cluster also has servers outside this StatefulSet (${subject.outside.map(it => it.name).join(', ')}). Removing all of its servers is not supported: add their replacements first, and run consul leave on each.`
        : 'Scaling to 0 loses quorum. If you no longer need the app, delete it instead.',
    );
  }
  const shared = sharedDataVolume(context)?.claimName;
  if (shared && replicas > Math.max(before, 1)) {
    return failedGuard(
      'Applies',
      withPrecautions(
        context,
        `All replicas share PVC ${shared}, and only one Consul server can use a data directory. Use volumeClaimTemplates first.`,
      ),
    );
  }
  const isScaleDown = replicas < before;
  const leaving = context.slots.flatMap(({ ordinal }) =>
    ordinal >= startOrdinal + replicas ? [ordinal] : [],
  );
  const deleted = claimsDeletedByScaling(context.set, leaving);
  const deletesClaims = deleted.length > 0;
  const membership = describeMembership(subject, replicas);
  const added = Array.from(
    { length: Math.max(replicas - before, 0) },
    (_, index) => identityAt(context, startOrdinal + before + index),
  );
  const sizes = planClaimSizes(subject, added);
  return {
    guards: [noOtherActorGuard(subject), ...sizes.guards],
    notes: [...sizes.notes, ...expectNotes(subject, replicas)],
    why: warnOfElection(
      subject,
      leaving,
      [`${name} is scaled from ${before} to ${replicas}.`, ...membership].join(
        ' ',
      ),
    ),
    untouched: [
      (isScaleDown &&
        context.set.claimTemplates.length === 0 &&
        'the pod template') ||
        (deletesClaims && 'the remaining pods and their PVCs') ||
        (isScaleDown
          ? 'the PVCs of the removed pods, which a later scale-up reuses'
          : 'the existing pods'),
    ],
    steps: () => [
      ...transferLeadershipSteps(subject, leaving),
      {
        ...changeSetStep(
          subject,
          { replicas },
          {
            sentence: deletesClaims
              ? `Scale ${name} to ${replicas}, which deletes PVC ${deleted.join(', ')} and its data.`
              : `Scale ${name} to ${replicas}.`,
            command: shellCommand`scale statefulset/${name} --replicas=${replicas}`,
            expects: isScaleDown
              ? 'The pods with the highest ordinals are deleted.'
              : 'New pods are created.',
          },
        ),
        ...(deletesClaims && { isPointOfNoReturn: true }),
      },
      ...sizes.steps,
      awaitHealthyStep(subject, { replicas }),
    ],
  };
}

/** Adds the pages without which the new replicas of an nginx from an earlier release do not start. */
function withPages(
  { context, facts }: OperationCase<'change'>,
  replicas: number,
  scale: OperationResult,
): OperationResult {
  if ('guard' in scale || !facts.change?.lacksPages) return scale;
  const step: RepairStep = {
    sentence: `Add a generated page for each new replica to ConfigMap ${context.set.name}-html.`,
    commands: [
      shellCommand`kubectl -n ${context.set.namespace} edit configmap ${`${context.set.name}-html`}`,
    ],
    expects: `The ConfigMap has a key for each ordinal up to ${replicas - 1}.`,
    action: { type: 'add-pages', replicas },
  };
  return { ...scale, steps: () => [step, ...scale.steps()] };
}

export const scalePlanner = definePlanner('scale', {
  needs: ['autoscalers', 'change'],
  activity: 'Scaling',
  plan: (subject, { replicas }) =>
    withPages(subject, replicas, planScale(subject, replicas)),
  result: ({ ref }, { replicas }) =>
    `${ref.name} has ${replicas} ${replicas === 1 ? 'replica' : 'replicas'}.`,
});
