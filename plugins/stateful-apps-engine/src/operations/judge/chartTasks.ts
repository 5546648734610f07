import { AppInputs, RepairStep } from '../../common';
import {
  isConsulChart,
  PACING_GUIDE,
  rerunJobStep,
} from '../../status/consul/helmChart';
import { AssessContext } from '../../status/context';
import { usesAcls } from '../steps/aclPermissions';
import { roundsOf } from './Round';

/** Whether the app's agents get their tokens from the Helm chart. The plugin sets none. */
function hasChartTokens(inputs: AppInputs): boolean {
  return isConsulChart(inputs.statefulSet) && usesAcls(inputs);
}

/** Whether a server keeps its agent token only on its PVC. A replication token comes with the pod template instead. */
export function keepsAgentTokenOnPvc(inputs: AppInputs): boolean {
  return (
    hasChartTokens(inputs) &&
    !inputs.statefulSet.app.consul?.hasReplicationToken
  );
}

/** The task after a server gets a new PVC. */
export function agentTokenTasks(inputs: AppInputs): string[] {
  return keepsAgentTokenOnPvc(inputs)
    ? [
        `A server on a new PVC has no agent token. ${rerunJobStep(inputs.statefulSet)}`,
      ]
    : [];
}

/** `agentTokenTasks`, if these steps start a server on a new PVC. */
export function tasksAfterSteps(
  context: AssessContext,
  steps: readonly RepairStep[],
): string[] {
  const tasks = agentTokenTasks(context.inputs);
  if (tasks.length === 0) return [];
  const rounds = roundsOf(
    context,
    steps.map(it => it.action),
  );
  const isEmptied =
    rounds.some(it => it.deletedClaims.length > 0) &&
    rounds.some(it => it.started.length > 0);
  const grown = rounds.find(it => (it.replicas ?? 0) > context.set.replicas);
  // A rerun with unchanged values would remove the new servers again.
  if (grown)
    return [
      `The new servers have no agent token until the chart's ACL Job runs. Set server.replicas to ${grown.replicas}, which can replace the servers: follow ${PACING_GUIDE}.`,
    ];
  return isEmptied ? tasks : [];
}

/** The task after a whole restore, which ends every token and certificate that is newer than the backup. */
export function tasksAfterRestore(inputs: AppInputs): string[] {
  return hasChartTokens(inputs)
    ? [
        `${rerunJobStep(inputs.statefulSet)} Then restart the client agents, catalog sync, the connect injector, the gateways and the pods with sidecars.`,
      ]
    : [];
}
