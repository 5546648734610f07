import {
  AddedStorage,
  ANNOTATION_PREPARED_FOR,
  ANNOTATION_UPDATE_STRATEGY,
  checkQuantity,
  defaultStorageClass,
  didYouMean,
  GuardResult,
  listNames,
  normalizeQuantity,
  parseQuantity,
  PodFacts,
  StorageClassFacts,
} from '../../../common';
import { drainOf } from '../../../status/placement/nodeDrain';
import { adviseRecreation } from '../../../status/source/adviseRecreation';
import { findSource } from '../../../status/source/findSource';
import { coveringMount } from '../../../status/volumes/dataLocation';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import {
  hasLeaderGuard,
  noOtherActorGuard,
} from '../../judge/prechecks/commonGuards';
import { OR_EMPTIED } from '../../steps/writes/inSource';
import { storageGuard, unreadGuard } from '../shared/claimGuards';
import {
  awaitVotersStep,
  backupStep,
  createClaimsStep,
  recreateStep,
  replacePodsSteps,
  setStrategySteps,
} from '../shared/storageSteps';
import { pickServer } from '../shared/targets';
import { describeStorage } from './describeStorage';

const LEAST_VOTERS = 3;
const LEAST_BYTES = 2 ** 20;
const NO_PROVISIONER = 'kubernetes.io/no-provisioner';
const CLASSES = 'kubectl get storageclass';

const ONE_AT_A_TIME =
  'The servers move onto PVCs one at a time, lowest ordinal first, and keep quorum. Writes pause for an election when the leader stops.';

/** Every server loses its data in turn, so all others must have it. */
function votersGuard({ context, view, servers }: OperationCase): GuardResult {
  const { voters = 0, aliveVoters = 0 } = view.quorum ?? {};
  const unhealthy = view.identities.filter(
    ({ ordinal, pod, role, member }) =>
      role !== 'replica' ||
      !pod?.ready ||
      pod.deletionAt ||
      !member?.voter ||
      !servers.some(server => server.ordinal === ordinal),
  );
  if (unhealthy.length > 0 || aliveVoters < voters) {
    const names = listNames(unhealthy.map(({ name }) => name));
    // A ready server that missed one probe may answer the next.
    const isSilent =
      unhealthy.length > 0 &&
      unhealthy.every(
        ({ pod, ordinal }) =>
          pod?.ready &&
          !pod.deletionAt &&
          !servers.some(it => it.ordinal === ordinal),
      );
    return failedGuard(
      'OthersHaveData',
      `All servers must be healthy voters first. ${
        names ? `Not so: ${names}.` : view.quorum?.sentence
      }`,
      { outcome: isSilent ? 'unknown' : 'fail' },
    );
  }
  return voters < LEAST_VOTERS
    ? failedGuard(
        'OthersHaveData',
        `Replacing a server requires at least ${LEAST_VOTERS} voters, and ${context.set.name} has ${voters}. Scale it up first.`,
        { next: [{ repair: 'scale', replicas: LEAST_VOTERS }] },
      )
    : {
        guard: 'OthersHaveData',
        outcome: 'pass',
        sentence: `All ${voters} servers are healthy voters.`,
        evidence: [],
      };
}

function findClass(
  subject: OperationCase,
  name: string | undefined,
): StorageClassFacts | GuardResult {
  const { storageClasses } = subject.context.inputs;
  const names = storageClasses.map(it => it.name).sort();
  const missing = name
    ? `There is no StorageClass ${name}.${didYouMean(name, names)}`
    : 'There is no default StorageClass.';
  const next =
    names.length > 0
      ? `Choose one of ${names.join(', ')}.`
      : 'Install a storage provisioner first.';
  return (
    unreadGuard(subject, 'storageclasses') ??
    (name
      ? storageClasses.find(it => it.name === name)
      : defaultStorageClass(storageClasses)) ??
    storageGuard(subject, 'fail', `${missing} ${next}`, CLASSES)
  );
}

/** Checks that each pod can get a PVC, and that it will be empty. */
function newClaimsGuard(
  subject: OperationCase<'storage'>,
  pods: PodFacts[],
  storage: AddedStorage,
  { name: className, provisioner }: StorageClassFacts,
): GuardResult {
  const { set, nodes } = subject.context;
  const { claims = [], available } = subject.facts.storage ?? {};
  const bytes = parseQuantity(storage.size)!;
  const refuse = (why: string) => storageGuard(subject, 'fail', why);
  const existing = claims.filter(claim =>
    pods.some(({ name }) => claim.name === `${storage.volume}-${name}`),
  );
  // An earlier attempt's PVCs were never mounted.
  const foreign = existing.filter(
    claim =>
      claim.annotations?.[ANNOTATION_PREPARED_FOR] !== set.uid ||
      claim.requestedBytes !== bytes ||
      claim.storageClassName !== className ||
      claim.deletionTimestamp,
  );
  if (foreign.length > 0) {
    const names = listNames(foreign.map(({ name }) => name).sort());
    return refuse(
      `PVC ${names} exists already, and a server would start on whatever it holds. Check its data, and delete it first.`,
    );
  }
  for (const pod of pods) {
    const drain = drainOf(nodes.get(pod.nodeName ?? ''));
    if (!drain) continue;
    const fix = drain.isRemoval
      ? 'Wait until the pod has moved.'
      : 'Uncordon the node, or finish its drain first.';
    return refuse(
      `${pod.name} runs on ${drain.node}, which ${drain.condition}, so it could not start on a volume there. ${fix}`,
    );
  }
  const fitting = available?.filter(
    it => it.storageClassName === className && (it.capacityBytes ?? 0) >= bytes,
  );
  const needed = pods.length - existing.filter(it => it.volumeName).length;
  if (provisioner === NO_PROVISIONER && fitting && fitting.length < needed) {
    return refuse(
      `StorageClass ${className} provisions no volumes, and has ${fitting.length} available with ${storage.size}. The servers need ${needed}.`,
    );
  }
  return storageGuard(
    subject,
    'pass',
    `StorageClass ${className} exists, and no PVC with other data has a server's name.`,
    CLASSES,
  );
}

/** The StatefulSet has the template already, from an earlier attempt or from an operator. */
function planRemainingPods(
  subject: OperationCase,
  volume: string,
): OperationResult {
  const { set, slots, claims } = subject.context;
  const claimOf = (pod: string) => `${volume}-${pod}`;
  const pods = slots.flatMap(({ pod }) =>
    pod?.volumes.every(it => it.claimName !== claimOf(pod.name)) ? pod : [],
  );
  const isPaused = ANNOTATION_UPDATE_STRATEGY in set.annotations;
  // After an interrupted update, restoring the strategy would start an unpaced rollout.
  const isOutdated = slots.some(
    ({ pod }) => pod && pod.revision !== set.status.updateRevision,
  );
  if (pods.length === 0 && (!isPaused || isOutdated)) {
    return storageGuard(
      subject,
      'fail',
      `${set.name} already keeps its data on PVCs. To grow them, select Expand volumes.`,
    );
  }
  const stuck = slots.find(
    ({ pod, ordinal }) => !pod && ordinal > (pods[0]?.ordinal ?? Infinity),
  );
  if (stuck) {
    const { sentence } = adviseRecreation(
      subject.context,
      `Delete the StatefulSet with --cascade=orphan and apply its previous manifest with updateStrategy OnDelete, which brings ${stuck.name} back. Then start this operation.`,
    );
    return failedGuard(
      'OthersHaveData',
      `${stuck.name} is not recreated while ${pods[0].name} lacks its PVC. Do not delete another pod. The new PVC template must be removed. ${sentence}`,
    );
  }
  const createdAt = set.recreatedAt ?? set.creationTimestamp ?? '';
  const older = pods.flatMap(({ name }) => {
    const { annotations, creationTimestamp = createdAt } =
      claims.get(claimOf(name)) ?? {};
    const isPrepared = annotations?.[ANNOTATION_PREPARED_FOR] !== undefined;
    return !isPrepared && creationTimestamp < createdAt ? claimOf(name) : [];
  });
  if (older.length > 0) {
    return storageGuard(
      subject,
      'fail',
      `PVC ${listNames(older)} is older than the StatefulSet, and a server would start on whatever it holds. Check its data, and delete it first.`,
    );
  }
  const server = pickServer(subject);
  if ('guard' in server) return server;
  return {
    guards: [
      hasLeaderGuard(subject),
      votersGuard(subject),
      // The controller cannot roll these pods, whatever the strategy says.
      noOtherActorGuard(subject, { expectsRollout: true }),
    ],
    why: `${set.name} has the PVC template ${volume} already, so its size and StorageClass apply. ${ONE_AT_A_TIME}`,
    earlierInSource: [
      `copy the PVC template ${volume} and its mount from the live StatefulSet, unless they are there. ${OR_EMPTIED}`,
    ],
    untouched: ['the PVC template', 'the servers that have their PVC'],
    steps: () => [
      ...(pods.length > 0 ? [backupStep(subject, server)] : []),
      ...replacePodsSteps(subject, pods),
      ...(isPaused ? setStrategySteps(set) : []),
    ],
  };
}

/** Moves a running Consul onto PVCs. `volumeClaimTemplates` is immutable, so the StatefulSet is recreated around its pods. */
function planAddStorage(
  subject: OperationCase<'storage'>,
  request: { size: string; storageClass?: string },
): OperationResult {
  const { set, slots } = subject.context;
  const refuse = (why: string) => storageGuard(subject, 'fail', why);
  const size = normalizeQuantity(request.size);
  const invalid = checkQuantity(size, 'bytes');
  if (invalid) return refuse(invalid);
  if (parseQuantity(size)! < LEAST_BYTES) {
    return refuse(
      `A size of ${size} is less than 1Mi. A number without a unit means bytes; write 10Gi, for example.`,
    );
  }
  const unread = unreadGuard(subject, 'persistentvolumeclaims');
  if (unread) return unread;
  const mount = set.app.data && coveringMount(set.templateMounts, set.app.data);
  if (mount && set.claimTemplates.some(({ name }) => name === mount.volume)) {
    return planRemainingPods(subject, mount.volume);
  }
  const pods = slots.flatMap(({ pod }) => pod ?? []);
  if (pods.length === 0) return refuse(`${set.name} has no running servers.`);
  const { storageClass } = request;
  const storage = describeStorage(subject, {
    size,
    ...(storageClass && { storageClass }),
  });
  if (typeof storage === 'string') return refuse(storage);
  const found = findClass(subject, storageClass);
  if ('guard' in found) return found;
  const server = pickServer(subject);
  if ('guard' in server) return server;

  const outdated = pods.filter(it => it.revision !== set.status.updateRevision);
  const waitsForPod = found.bindingMode === 'WaitForFirstConsumer';
  const isBoundLater = waitsForPod && found.provisioner === NO_PROVISIONER;
  return {
    guards: [
      hasLeaderGuard(subject),
      votersGuard(subject),
      noOtherActorGuard(subject),
      outdated.length > 0
        ? refuse(
            `${listNames(outdated.map(({ name }) => name))} would also get a change of the pod template that is still pending. Finish or revert that change first.`,
          )
        : newClaimsGuard(subject, pods, storage, found),
    ],
    why: findSource(set)
      ? ONE_AT_A_TIME
      : `${ONE_AT_A_TIME} Afterwards, add the PVC template to the manifest that you deploy ${set.name} from.`,
    untouched: ['the data in Consul', 'the Services'],
    steps: () => [
      backupStep(subject, server),
      createClaimsStep(set, pods, storage, { waitsForPod, isBoundLater }),
      recreateStep(set, storage),
      awaitVotersStep(subject),
      ...replacePodsSteps(subject, pods),
      ...setStrategySteps(set),
    ],
  };
}

export const addStoragePlanner = definePlanner('add-storage', {
  needs: ['storage'],
  activity: 'Moving onto PVCs',
  plan: planAddStorage,
  // With a known source, `followUp` has the task and quotes the template.
  result: ({ ref, plan }) =>
    plan.followUp
      ? 'All servers keep their data on PVCs.'
      : `All servers keep their data on PVCs. Add the PVC template to the manifest that you deploy ${ref.name} from.`,
});
