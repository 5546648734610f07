import { RepairStep } from '../../../model';
import { quote, shellCommand } from '../../../lib/shell';
import { RepairFacts } from '../../facts/RepairFacts';
import { awaitLeaderStep } from '../../steps/awaitLeader';
import { awaitVotersStep } from '../../steps/awaitVoters';
import { clientTrafficSteps } from '../../steps/clients';
import { consulCli, execWithToken } from '../../steps/consulCli';
import { snapshotFile } from '../../steps/fileName';
import { cleanCatalogStep } from './cleanCatalog';
import { rescuePodOf, verifyCopyStep } from './verifyCopy';
import { clientAgentsOf, reconnectClientsStep } from './reconnectClients';
import { saveDataStep } from '../../steps/saveData';
import { verifyStep } from './sharedSteps';

const IN_POD = '/tmp/consul.snap';

/** Their data are saved, and without a leader they would wait in vain to leave. */
const GRACE_SECONDS = 1;

/**
 * All go, also the empty ones: those that met a server with peers do not form a
 * cluster any more. The best survivor goes last: while one is there, none forms,
 * so that whoever has to go on in the middle deletes no server of a new one.
 */
function deletePods({
  context: { set, slots },
  survivors,
}: RepairFacts): RepairStep {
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
    sentence: 'Delete all pods of the set, so that a new cluster forms.',
    commands: [
      `${kubectl} delete pod ${pods
        .map(({ pod }) => quote(pod))
        .join(' ')} --grace-period=${GRACE_SECONDS}`,
      `${kubectl} rollout status statefulset/${quote(set.name)} --timeout=5m`,
    ],
    expects: 'All pods run again.',
    isPointOfNoReturn: true,
    action: { type: 'delete-pods', pods, gracePeriodSeconds: GRACE_SECONDS },
  };
}

function removeRescue(facts: RepairFacts): RepairStep {
  const rescuePod = rescuePodOf(facts);
  const { namespace } = facts.context.set;
  return {
    sentence: `Remove ${rescuePod}.`,
    commands: [
      shellCommand`kubectl -n ${namespace} delete pod ${rescuePod} --wait=false`,
    ],
    expects: 'It is gone. The saved files stay.',
    action: { type: 'remove-rescue', rescuePod },
  };
}

/** The survivor's data are saved and proven, a new cluster forms, and they are restored into it. @internal */
export function saveAndRebuildSteps(facts: RepairFacts): RepairStep[] {
  const { set, inputs } = facts.context;
  const [{ name }] = facts.survivors;
  const restore = `cat > ${IN_POD} && ${consulCli(
    set,
  )} snapshot restore ${IN_POD}`;
  return [
    saveDataStep(facts),
    verifyCopyStep(facts),
    ...clientTrafficSteps(facts, 'hold-clients'),
    deletePods(facts),
    awaitLeaderStep(facts, name, 'A cluster that is empty has a leader.'),
    {
      sentence: 'Restore the snapshot.',
      commands: [execWithToken(facts, name, restore, snapshotFile(facts))],
      expects: '“Restored snapshot”, and the keys of before.',
      action: { type: 'restore-snapshot', pod: name },
    },
    cleanCatalogStep(facts, name, true),
    ...clientTrafficSteps(facts, 'release-clients'),
    removeRescue(facts),
    ...reconnectClientsStep(facts, name, clientAgentsOf(inputs)),
    awaitVotersStep(facts, name),
    verifyStep(facts),
  ];
}
