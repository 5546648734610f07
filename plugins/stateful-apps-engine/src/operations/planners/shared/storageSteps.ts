import {
  AddedStorage,
  ANNOTATION_UPDATE_STRATEGY,
  execCommand,
  listNames,
  PodFacts,
  quote,
  recreateCommand,
  RepairStep,
  shellCommand,
  StatefulSetFacts,
  UpdateStrategy,
} from '../../../common';
import { OperationCase } from '../../facts/OperationCase';
import { Survivor } from '../../facts/RepairFacts';
import { claimTemplateOf, preparedClaim } from '../../steps/objects/manifests';
import { patchCommand, strategyPatch } from '../../steps/writes/requests';
import { hasLeftPartition } from '../../steps/writes/setChanges';
import { awaitHealthyStep, deletePodsStep, saveSnapshotStep } from './steps';

/** A stored backup if the app has scheduled ones, and otherwise a repair backup. */
export function backupStep(
  subject: OperationCase,
  server: Survivor,
): RepairStep {
  const step = saveSnapshotStep(subject, server);
  return subject.context.inputs.backups?.isScheduled
    ? { ...step, sentence: 'Take a backup.', action: { type: 'take-backup' } }
    : step;
}

/** @param isBoundLater - Whether the StorageClass has only volumes that exist already. */
export function createClaimsStep(
  set: StatefulSetFacts,
  pods: PodFacts[],
  storage: AddedStorage,
  {
    waitsForPod,
    isBoundLater,
  }: { waitsForPod: boolean; isBoundLater: boolean },
): RepairStep {
  const claims = pods.map(({ name, nodeName }) => ({
    claim: `${storage.volume}-${name}`,
    ...(waitsForPod && !isBoundLater && { node: nodeName }),
  }));
  const names = claims.map(({ claim }) => claim);
  const items = claims.map(claim => preparedClaim(set, storage, claim));
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  const wait = shellCommand`kubectl -n ${set.namespace} wait pvc ${names} ${'--for=jsonpath={.status.phase}=Bound'} --timeout=3m`;
  return {
    sentence: `Create PVC ${listNames(names)} with ${storage.size} each.`,
    commands: [
      shellCommand`printf %s ${list} | kubectl create -f -`,
      ...(isBoundLater ? [] : [wait]),
    ],
    expects: isBoundLater
      ? 'The PVCs are Pending until their pods start.'
      : 'All PVCs are Bound. If one is not, stop here: the app is still unchanged.',
    action: {
      type: 'create-claims',
      claims,
      storage,
      ...(isBoundLater && { isBoundLater }),
    },
  };
}

/** Whether an operation restored the source's strategy, and ended before the source had the field again. @internal */
export function awaitsHandBack({
  fieldManagers,
  annotations,
}: StatefulSetFacts): boolean {
  return (
    fieldManagers?.strategy === 'plugin' &&
    ANNOTATION_UPDATE_STRATEGY in annotations
  );
}

/** Whether an operation has yet to hand the update strategy back. */
export function isStrategyBorrowed({
  fieldManagers,
  annotations,
}: StatefulSetFacts): boolean {
  return (
    fieldManagers?.strategy === 'plugin' ||
    ANNOTATION_UPDATE_STRATEGY in annotations
  );
}

/** The update strategy that the StatefulSet has outside this operation. */
export function usualStrategy(set: StatefulSetFacts): UpdateStrategy {
  const { updateStrategy: type, maxUnavailable: limit } = set;
  const partition = hasLeftPartition(set) ? 0 : set.partition;
  if (type === 'RollingUpdate') {
    const maxUnavailable = limit?.endsWith('%') ? limit : Number(limit);
    return {
      type,
      rollingUpdate: { partition, ...(limit && { maxUnavailable }) },
    };
  }
  if (set.fieldManagers?.strategy === 'source') return { type };
  try {
    const saved = JSON.parse(set.annotations[ANNOTATION_UPDATE_STRATEGY]);
    return { type: 'RollingUpdate', rollingUpdate: saved.rollingUpdate };
  } catch {
    return { type };
  }
}

export function recreateStep(
  set: StatefulSetFacts,
  storage: AddedStorage,
): RepairStep {
  const { name, namespace, uid, generation, claimTemplates } = set;
  const { volume, mount, fsGroup } = storage;
  const strategy = usualStrategy(set);
  const pod = {
    ...(fsGroup !== undefined && { securityContext: { fsGroup } }),
    ...(mount
      ? {
          containers: [
            {
              name: mount.container,
              volumeMounts: [{ name: volume, mountPath: mount.path }],
            },
          ],
        }
      : { volumes: [{ name: volume, $patch: 'delete' }] }),
  };
  const change = JSON.stringify({
    ...(strategy.type !== 'OnDelete' && {
      metadata: {
        annotations: { [ANNOTATION_UPDATE_STRATEGY]: JSON.stringify(strategy) },
      },
    }),
    spec: {
      updateStrategy: { type: 'OnDelete', rollingUpdate: null },
      template: { spec: pod },
    },
  });
  // A strategic patch would replace the whole list of PVC templates.
  const template = claimTemplateOf(storage);
  const append = JSON.stringify([
    claimTemplates.length > 0
      ? { op: 'add', path: '/spec/volumeClaimTemplates/-', value: template }
      : { op: 'add', path: '/spec/volumeClaimTemplates', value: [template] },
  ]);
  const [before, after] = [`${name}-before.json`, `${name}-after.json`];
  return {
    sentence: `Save the manifest of StatefulSet ${name}, delete it without its pods, and create it with the PVC template and updateStrategy OnDelete.`,
    commands: [
      shellCommand`kubectl -n ${namespace} get statefulset ${name} -o json > ${before}`,
      shellCommand`kubectl patch --local -f ${before} -p ${change} -o json | kubectl patch --local -f - --type=json -p ${append} -o json > ${after}`,
      recreateCommand('StatefulSet', after, set),
    ],
    expects:
      '"replaced", and the pods keep running. If the dry run fails, stop here: the StatefulSet is unchanged. Otherwise continue right away: until every pod has its PVC, a lost pod may not be recreated.',
    isPointOfNoReturn: true,
    action: { type: 'recreate-set', setUid: uid, generation, storage },
  };
}

/**
 * The controller stops at the first pod that lacks its PVC, so a pod with a
 * higher ordinal would not be recreated. The leader therefore gets no special turn.
 */
export function replacePodsSteps(
  subject: OperationCase,
  pods: PodFacts[],
): RepairStep[] {
  return pods.flatMap(pod => [
    deletePodsStep([pod], {
      sentence: `Delete pod ${pod.name}. It starts on its empty PVC and resyncs from the others.`,
    }),
    awaitVotersStep(subject, pod),
  ]);
}

/** `rollout status` fails under `OnDelete`, so the commands ask only Raft. */
export function awaitVotersStep(
  subject: OperationCase,
  replaced?: PodFacts,
): RepairStep {
  const { set, slots } = subject.context;
  const { name: other } = slots.find(it => it.name !== replaced?.name) ?? {};
  const step = awaitHealthyStep(subject, { pod: other });
  const commands = step.commands.slice(1);
  if (!replaced || !other) return { ...step, commands };
  // A server that did not leave still counts as a voter, so look for the new node ID.
  const file = quote(`${set.app.data?.path}/node-id`);
  const id = execCommand(set, replaced.name, `cat ${file}`);
  const peers = execCommand(set, other, 'consul operator raft list-peers');
  const isVoter = `id=$(${id}) && ${peers} | grep -F " $id " | grep -q ' true '`;
  return {
    ...step,
    commands: [`until ${isVoter}; do sleep 2; done`, ...commands],
  };
}

export function setStrategySteps(set: StatefulSetFacts): RepairStep[] {
  const strategy = usualStrategy(set);
  const isKept = strategy.type === 'OnDelete';
  if (isKept && !isStrategyBorrowed(set)) return [];
  const patch = strategyPatch(set.name, strategy, {
    [ANNOTATION_UPDATE_STRATEGY]: null,
  });
  return [
    {
      sentence: isKept
        ? 'Keep the update strategy OnDelete, which the source has set, and forget the earlier one.'
        : `Restore the update strategy RollingUpdate${
            hasLeftPartition(set)
              ? ', without the partition that an earlier operation left'
              : ''
          }.`,
      commands: [
        `${patchCommand(patch, set.namespace)} --field-manager=stateful-apps`,
      ],
      expects: 'No pod restarts.',
      action: { type: 'set-strategy', strategy },
    },
  ];
}
