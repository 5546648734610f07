import {
  quote,
  RepairStep,
  shellCommand,
  StatefulSetFacts,
} from '../../../../common';
import { RepairFacts } from '../../../facts/RepairFacts';
import { findUndersized, growClaimsSteps } from '../../shared/claimSizes';
import {
  consulCli,
  execWithToken,
  peersOf,
  recoverCommands,
  snapshotFile,
} from '../../shared/consulCommands';
import {
  awaitLeaderStep,
  awaitVotersStep,
  saveDataStep,
  verifyStep,
} from '../../shared/consulSteps';
import { correctExpect } from './bootstrapExpect';
import { cleanCatalogStep } from './cleanCatalog';
import { clientTrafficSteps } from './clients';
import { clientAgentsOf, reconnectClientsStep } from './reconnectClients';
import { rescuePodOf, verifyCopyStep } from './verifyCopy';

/** Recovers the survivors in place with `peers.json`. */
export function restartInPlaceSteps(facts: RepairFacts): RepairStep[] {
  const { survivors, context } = facts;
  const [best] = survivors;
  const names = survivors.map(({ name }) => name);
  const peers = peersOf(
    survivors.map(({ nodeId: id, address }) => ({ id, address })),
  );
  const votes =
    names.length > 1
      ? ` Only ${best.name}, the most up-to-date server, is a voter at first. The others become voters once they catch up.`
      : '';
  return [
    saveDataStep(facts),
    {
      sentence: `Write peers.json on ${names.join(' and ')}, which excludes all other servers from Raft, and immediately restart Consul in place. Do not delete the pods: a deleted server would leave the cluster.${votes}`,
      commands: recoverCommands(
        context.set,
        survivors.map(({ pin }) => pin),
        peers,
      ),
      expects:
        'The containers restart and log “found peers.json file, recovering Raft configuration”. Do not stop between the commands: Consul reads raft/peers.json at its next start, whenever that is. If you must stop, delete the file.',
      isPointOfNoReturn: true,
      action: {
        type: 'recover-peers',
        servers: survivors.map(({ pin }) => pin),
        peers,
      },
    },
    awaitLeaderStep(facts, best.name, `${best.name} is the leader.`),
    cleanCatalogStep(facts, best.name, false),
    ...growClaimsSteps(
      findUndersized(
        context,
        context.slots.filter(it => facts.newcomers.includes(it.name)),
      ),
      context.set,
    ),
    awaitVotersStep(facts, best.name),
    verifyStep(facts),
  ];
}

const IN_POD = '/tmp/consul.snap';

/**
 * The data is already saved, and without a leader a graceful leave would only
 * time out.
 */
const GRACE_SECONDS = 1;

/**
 * Deletes the empty pods too, because a server that has met a server with peers
 * no longer bootstraps. The best survivor goes last: no new cluster forms while
 * it exists, so resuming this step never deletes a server of the new cluster.
 */
export function deleteAllPodsStep(
  { context: { set, slots }, survivors }: RepairFacts,
  isPaused: boolean,
): RepairStep {
  const rank = (name: string) =>
    survivors.findIndex(survivor => survivor.name === name);
  const pods = slots
    .flatMap(({ pod }) => (pod ? [{ pod: pod.name, podUid: pod.uid }] : []))
    .sort(
      (a, b) =>
        Number(rank(a.pod) >= 0) - Number(rank(b.pod) >= 0) ||
        rank(b.pod) - rank(a.pod),
    );
  const kubectl = shellCommand`kubectl -n ${set.namespace}`;
  return {
    sentence:
      'Delete all pods of the StatefulSet and the data in them, so that a new, empty cluster forms.',
    commands: [
      `${kubectl} delete pod ${pods.map(({ pod }) => quote(pod)).join(' ')} --grace-period=${GRACE_SECONDS}`,
      // `rollout status` fails under `OnDelete`.
      isPaused || set.updateStrategy === 'OnDelete'
        ? shellCommand`until kubectl -n ${set.namespace} wait ${'--for=jsonpath={.status.phase}=Running'} pod ${pods.map(it => it.pod)}; do sleep 2; done`
        : `${kubectl} rollout status statefulset/${quote(set.name)} --timeout=5m`,
    ],
    expects: 'All pods are running again.',
    isPointOfNoReturn: true,
    action: { type: 'delete-pods', pods, gracePeriodSeconds: GRACE_SECONDS },
  };
}

export function removeRescueStep(
  { namespace }: StatefulSetFacts,
  rescuePod: string,
): RepairStep {
  return {
    sentence: `Delete the rescue pod ${rescuePod}.`,
    commands: [
      shellCommand`kubectl -n ${namespace} delete pod ${rescuePod} --wait=false`,
    ],
    expects: 'The pod is gone. The saved files are kept.',
    action: { type: 'remove-rescue', rescuePod },
  };
}

/**
 * Saves and verifies the survivor's data, then restores it into a new cluster.
 */
export function saveAndRebuildSteps(facts: RepairFacts): RepairStep[] {
  const { set, inputs } = facts.context;
  const [{ name }] = facts.survivors;
  const { before, after } = correctExpect(facts.context);
  const restore = `cat > ${IN_POD} && ${consulCli(set)} snapshot restore ${IN_POD}`;
  return [
    saveDataStep(facts),
    verifyCopyStep(facts),
    ...clientTrafficSteps(facts, 'hold-clients'),
    ...before,
    deleteAllPodsStep(facts, before.length > 0),
    awaitLeaderStep(facts, name, 'The new, empty cluster has a leader.'),
    {
      sentence: 'Restore the snapshot.',
      commands: [execWithToken(facts, name, restore, snapshotFile(facts))],
      expects:
        'The output is “Restored snapshot”, and the previous keys are back. After “No cluster leader”, run the command again.',
      action: { type: 'restore-snapshot', pod: name },
    },
    cleanCatalogStep(facts, name, true),
    ...clientTrafficSteps(facts, 'release-clients'),
    removeRescueStep(set, rescuePodOf(facts)),
    ...reconnectClientsStep(facts, name, clientAgentsOf(inputs)),
    awaitVotersStep(facts, name),
    verifyStep(facts),
    ...after,
  ];
}
