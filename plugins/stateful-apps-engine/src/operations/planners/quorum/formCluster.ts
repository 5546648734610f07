import { unreachableServers } from '../../../status/checks/consul/quorumConfirmation';
import { outsideJoins } from '../../../status/consul/joinTargets';
import { gatherRepairFacts } from '../../facts/gatherRepairFacts';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { noOtherActorGuard } from '../../judge/prechecks/commonGuards';
import { awaitLeaderStep } from '../shared/consulSteps';
import { outdatedSlots } from '../shared/pacedRollout';
import { correctExpect } from './steps/bootstrapExpect';
import { deleteAllPodsStep } from './steps/strategies';

/** Replaces empty Consul servers that wait for more servers than there are. It starts no leftover PVC. */
function planFormCluster(subject: OperationCase): OperationResult {
  const { context, outside } = subject;
  const { set, slots } = context;
  const facts = gatherRepairFacts(context.inputs)!;
  if (facts.survivors.length > 0)
    return failedGuard(
      'Applies',
      `${facts.survivors[0].name} has data, so no new cluster is needed.`,
    );
  const [silent] = [
    ...slots.filter(it => it.pod && !facts.newcomers.includes(it.name)),
    ...unreachableServers(context),
  ];
  if (silent || facts.newcomers.length === 0)
    return failedGuard(
      'Applies',
      `${silent?.name ?? set.name} does not respond, so it may still have data. Get it running first.`,
      { outcome: 'unknown' },
    );
  if (outside.length + outsideJoins(context).length > 0)
    return failedGuard(
      'Applies',
      'Servers outside this StatefulSet may belong to the cluster. With a lower bootstrap-expect, two clusters could form.',
    );
  const { before, after, notes } = correctExpect(context);
  if (before.length === 0 && set.app.bootstrapExpect !== set.replicas)
    return failedGuard(
      'Applies',
      `The plugin cannot change bootstrap-expect here. Set it to ${set.replicas} in the app's source, and delete the empty pods.`,
    );
  if (before.length === 0 && outdatedSlots(subject).length === 0)
    return failedGuard(
      'Applies',
      `The servers already wait for ${set.replicas} servers, so they form a cluster automatically.`,
    );
  return {
    isRecovery: true,
    guards: [noOtherActorGuard(subject, { expectsRollout: true })],
    why: `All servers are empty, and wait for more than the ${set.replicas} that start.`,
    notes,
    loss: {
      sentence:
        'The new cluster is empty, and serves clients at once. Restoring a backup afterwards discards their writes.',
      atLeast: 0,
    },
    untouched: ['all PVCs, including leftover ones', 'the backups'],
    steps: () => [
      ...before,
      { ...deleteAllPodsStep(facts, true), sentence: 'Delete the empty pods.' },
      awaitLeaderStep(
        facts,
        slots[0].name,
        'The new, empty cluster has a leader.',
      ),
      ...after,
    ],
  };
}

export const formClusterPlanner = definePlanner('form-cluster', {
  needs: [],
  activity: 'Forming a new cluster',
  plan: planFormCluster,
  result: () => 'A new, empty cluster has formed. Restore a backup next.',
});
