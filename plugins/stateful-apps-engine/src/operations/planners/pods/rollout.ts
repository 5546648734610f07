import {
  AppInputs,
  ControllerRevisionFacts,
  listNames,
  RepairStep,
  shellCommand,
} from '../../../common';
import { isLive, unknownReason } from '../../../status/contextQueries';
import { evidence } from '../../../status/evidence';
import { isReady } from '../../../status/identityState';
import { assessPatroni } from '../../../status/replication/patroni';
import { WAITS } from '../../../status/waits/WAITS';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { noOtherActorGuard } from '../../judge/prechecks/commonGuards';
import { consulImage } from '../../judge/risks/downgrade';
import { hasLeftPartition } from '../../steps/writes/setChanges';
import {
  transferLeadershipSteps,
  warnOfElection,
} from '../shared/leadershipTransfer';
import { outdatedSlots, pacedRollout } from '../shared/pacedRollout';
import {
  awaitHealthyStep,
  changeSetStep,
  deletePodsStep,
} from '../shared/steps';
import {
  backupStep,
  awaitsHandBack,
  isStrategyBorrowed,
  setStrategySteps,
} from '../shared/storageSteps';
import { brokenPods } from '../shared/targets';

/**
 * A rollout waits for a broken pod even after the template is fixed
 * (kubernetes#67250). Deleting that pod recreates it from the current template.
 */
function planFreeRollout(subject: OperationCase): OperationResult {
  const { name, namespace, status } = subject.context.set;
  const broken = brokenPods(subject);
  const old = broken.filter(pod => pod.revision !== status.updateRevision);
  const found = broken.map(pod =>
    evidence(`Pod/${pod.name}`, 'controller-revision-hash', pod.revision),
  );
  const { set } = subject.context;
  if (broken.length === 0 && isStrategyBorrowed(set)) {
    if (outdatedSlots(subject).length > 0 && !awaitsHandBack(set))
      return failedGuard(
        'Applies',
        'Some pods have an earlier revision, which Kubernetes would replace unpaced. Restart all pods, or roll back.',
        { next: [{ repair: 'restart' }, { repair: 'roll-back' }] },
      );
    return {
      guards: [noOtherActorGuard(subject)],
      why: 'An earlier operation still holds the update strategy.  It goes back to the source, which replaces no pod.',
      untouched: ['all pods', 'the pod template and the PVCs'],
      steps: () => setStrategySteps(set),
    };
  }
  if (old.length === 0) {
    const faulty = broken.find(
      ({ ordinal = -1 }) => !subject.identities.get(ordinal)?.wait,
    );
    if (!faulty && broken.length > 0)
      return failedGuard(
        'Applies',
        `${broken[0].name} has the newest revision, and waits for a node that is being added. Waiting helps: ${WAITS.node.outlook}.`,
        { evidence: found },
      );
    return faulty
      ? failedGuard(
          'Applies',
          `${faulty.name} has the newest revision and does not become ready. Fix the template, or roll back to the previous revision.`,
          {
            evidence: found,
            next: [{ repair: 'roll-back' }],
            command: shellCommand`kubectl -n ${namespace} rollout history statefulset/${name}`,
          },
        )
      : failedGuard('Applies', 'No broken pod is blocking a rollout.');
  }
  const names = listNames(old.map(pod => pod.name));
  const ordinals = old.flatMap(({ ordinal }) => ordinal ?? []);
  return {
    guards: [noOtherActorGuard(subject, { expectsRollout: true })],
    why: warnOfElection(
      subject,
      ordinals,
      `The template has changed, but the rollout is blocked by ${names}, still on an older revision and not ready.`,
    ),
    untouched: ['the StatefulSet and its PVCs', 'all pods that are ready'],
    steps: () => [
      // A pod that is not ready can still be the leader.
      ...transferLeadershipSteps(subject, ordinals),
      deletePodsStep(old),
      awaitHealthyStep(subject),
    ],
  };
}

/** The image of a revision that a rollback has left, and that a pod failed to pull. */
function failedImage(
  { events, pods }: AppInputs,
  revision: ControllerRevisionFacts,
  current: ControllerRevisionFacts | undefined,
): string | undefined {
  if ((revision.creationTimestamp ?? '') < (current?.creationTimestamp ?? ''))
    return undefined;
  const running = pods.filter(isReady).flatMap(it => it.containers);
  return revision.containers?.find(
    ({ image }) =>
      !running.some(it => it.image === image) &&
      events.some(it => it.message.includes(`Failed to pull image "${image}"`)),
  )?.image;
}

/** A revision holds only the checksum of inline pages. */
function differsInConfigMap(
  ...revisions: Array<ControllerRevisionFacts | undefined>
): boolean {
  const [from, to] = revisions.map(it => it?.pageSource);
  return from !== to && [from, to].every(it => it?.startsWith('configMap:'));
}

/**
 * Restores the pod template of the previous revision, like
 * `kubectl rollout undo`.
 */
function planRollBack(subject: OperationCase): OperationResult {
  const { context } = subject;
  const { set, inputs } = context;
  if (!isLive(context, 'controllerrevisions')) {
    const why = unknownReason(context, 'controllerrevisions');
    return failedGuard(
      'Applies',
      `The revisions of the StatefulSet are unknown: ${why}.`,
      {
        outcome: 'unknown',
      },
    );
  }
  // After two failed changes, the previous revision is broken too. The pods that work show where to return to.
  const works = (name: string) =>
    Number(inputs.pods.some(pod => pod.revision === name && isReady(pod)));
  const current = inputs.controllerRevisions.find(
    it => it.name === set.status.updateRevision,
  );
  // A finished restart is no change to take back. An unfinished one is.
  const differs = ({ templateHash }: ControllerRevisionFacts) =>
    Number(isStrategyBorrowed(set) || templateHash !== current?.templateHash);
  const earlier = inputs.controllerRevisions
    .filter(({ name }) => name !== set.status.updateRevision)
    .sort(
      (a, b) =>
        works(b.name) - works(a.name) ||
        differs(b) - differs(a) ||
        b.revision - a.revision,
    );
  if (earlier.length === 0) {
    return failedGuard('Applies', `${set.name} has no previous revision.`);
  }
  const before = earlier.find(it => !failedImage(inputs, it, current));
  if (!before) {
    return failedGuard(
      'Applies',
      `${set.name} has no previous revision that works: the image ${failedImage(inputs, earlier[0], current)} could not be pulled.`,
    );
  }
  if (differsInConfigMap(current, before)) {
    return failedGuard(
      'Applies',
      `Revision ${before.revision} had other pages, which ConfigMap ${set.name}-html no longer holds. ${
        subject.source
          ? 'Revert the change in the source.'
          : 'Select Change settings, and enter the earlier values.'
      }`,
    );
  }
  if ((before.creationTimestamp ?? '') < (set.recreatedAt ?? '')) {
    return failedGuard(
      'Applies',
      `The previous revision of ${set.name} is from before the move onto PVCs, and may not mount them. The servers would restart empty.`,
    );
  }
  const leaving = context.slots.flatMap(({ role, pod, ordinal }) =>
    role === 'replica' && pod && pod.revision !== before.name ? [ordinal] : [],
  );
  const broken = brokenPods(subject).filter(
    pod => pod.revision !== before.name,
  );
  const undo = changeSetStep(
    subject,
    { revision: before.name },
    {
      sentence: `Roll back to revision ${before.revision}.`,
      command: shellCommand`rollout undo statefulset/${set.name} --to-revision=${before.revision}`,
      expects: 'Pods of the later revision are replaced.',
    },
  );
  const image = revertedImage(subject, before.name);
  const needsPacing =
    subject.consul ||
    subject.members ||
    (assessPatroni(context) && set.replicas > 1) ||
    hasLeftPartition(set) ||
    set.updateStrategy === 'OnDelete';
  return {
    guards: [noOtherActorGuard(subject, { expectsRollout: true })],
    why: warnOfElection(
      subject,
      leaving,
      `The whole pod template of revision ${before.revision} is restored.${image.sentence || describeChange(current, before)}${
        subject.source &&
        set.templateVolumes.some(it => it.source === 'configMap')
          ? ' Its ConfigMaps are not: revert them in the source first, if they have changed too.'
          : ''
      }`,
    ),
    untouched: [
      'the PVCs, ConfigMaps and Secrets',
      'the pods that still have that revision',
    ],
    steps: () =>
      needsPacing
        ? [
            ...image.steps,
            ...pacedRollout(
              subject,
              [undo],
              outdatedSlots(subject, before.name),
            ),
          ]
        : [
            undo,
            // The controller waits for a broken pod before it replaces any (kubernetes#67250).
            ...(broken.length > 0 ? [deletePodsStep(broken)] : []),
            awaitHealthyStep(subject),
          ],
  };
}

function describeChange(
  from: ControllerRevisionFacts | undefined,
  to: ControllerRevisionFacts,
): string {
  if (to.templateHash !== undefined && to.templateHash === from?.templateHash)
    return ' It differs only by a restart, so no setting changes.';
  return (to.containers ?? [])
    .map(({ name, image }) => {
      const now =
        from?.containers?.find(it => it.name === name)?.image ?? image;
      return now === image
        ? ''
        : ` The image of ${name} changes from ${now} to ${image}.`;
    })
    .join('');
}

/** Names the Consul images of a rollback, and takes a backup if a running server changes its image. */
function revertedImage(
  subject: OperationCase,
  revision: string,
): { sentence: string; steps: RepairStep[] } {
  const { inputs } = subject.context;
  const [from, to] = [consulImage(inputs), consulImage(inputs, revision)];
  if (!subject.consul || !from || !to || from === to)
    return { sentence: '', steps: [] };
  const sentence = ` The image changes from ${from} to ${to}.`;
  if (subject.servers.every(it => it.image === to))
    return { sentence, steps: [] };

  const leader = subject.servers.find(it => it.isLeader);
  return {
    sentence,
    steps: leader ? [backupStep(subject, leader)] : [],
  };
}

export const freeRolloutPlanner = definePlanner('free-rollout', {
  needs: [],
  activity: 'Unblocking the rollout',
  plan: planFreeRollout,
  result: () => 'Deleted the pods that blocked the rollout.',
});

export const rollBackPlanner = definePlanner('roll-back', {
  needs: [],
  activity: 'Rolling back',
  plan: planRollBack,
  result: () => 'The earlier pod template is restored.',
});
