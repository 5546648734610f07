import {
  AppInputs,
  connectCommand,
  NextStep,
  RecoveryCheck,
  shellCommand,
} from '../../common';
import { AssessContext } from '../context';
import { createContext } from '../createContext';
import { accessStep, operatorStep } from '../nextStep';
import { assessConsul } from './assessConsul';
import {
  bootstrapTokenStep,
  externalTokenStep,
  holdsRollout,
  isConsulChart,
  lacksBootstrapToken,
} from './helmChart';
import { reportsNoData } from './serverView';
import { hasProbablyLostData, rejectsToken } from './tokenRejection';

const NOT_NOW =
  'Do not replace the servers while they have no leader; see dist-packages/docs/consul-access.md#set-the-snapshot-token.';

/** `undefined` without a leader, because a rollout can then stop the only server that has the data. */
function safeTokenStep(inputs: AppInputs): string | undefined {
  const context = createContext(inputs);
  const { set } = context;
  const { quorum, views } = assessConsul(context);
  const areAllEmpty =
    hasProbablyLostData(context) ||
    (views.length >= set.replicas && views.every(reportsNoData));
  return quorum.leader || areAllEmpty
    ? bootstrapTokenStep(set, { areAllEmpty })
    : externalTokenStep(set);
}

/** How to make an empty cluster accept a token, if that is safe now. */
export function emptyClusterFix(inputs: AppInputs): string {
  return safeTokenStep(inputs) ?? NOT_NOW;
}

/** Stands for `emptyClusterFix` in an obstacle, until `lastRecoveryCheck` words it. */
export const EMPTY_CLUSTER_FIX = '{emptyClusterFix}.';

/** The last recovery check. It is still shown in an outage, so its fix is worded for the present state. */
export function lastRecoveryCheck(
  inputs: AppInputs,
): RecoveryCheck | undefined {
  const { recovery } = inputs;
  return (
    recovery && {
      ...recovery,
      scenarios: recovery.scenarios.map(it =>
        it.obstacle
          ? {
              ...it,
              obstacle: it.obstacle.replace(EMPTY_CLUSTER_FIX, () =>
                emptyClusterFix(inputs),
              ),
            }
          : it,
      ),
    }
  );
}

/** How to give the plugin access to an app of the Helm chart. `undefined` for other apps, and if the plugin has a token that Consul rejects. */
export function chartAccessFix(inputs: AppInputs): string | undefined {
  const { ref, statefulSet: set } = inputs;
  if (!isConsulChart(set) || [...inputs.probes.values()].some(rejectsToken))
    return undefined;
  const external = externalTokenStep(set);
  if (external) return external;
  const command = connectCommand(
    ref,
    '--features repair',
    shellCommand`--chart-secrets ${ref.namespace}`,
  );
  const optIn = `Unless chartSecretNamespaces lists this namespace, run "${command}". That requires TLS in the chart. An entry in statefulApps.clusters[].consul takes precedence, and its token requires operator:read, agent:read and node:read.`;
  if (!lacksBootstrapToken(set))
    return holdsRollout(set)
      ? `${emptyClusterFix(inputs)} ${optIn}`
      : `The plugin can use the chart's Secrets. ${optIn} See dist-packages/docs/consul-access.md#example-the-official-helm-chart.`;
  const step = safeTokenStep(inputs);
  return step
    ? `The servers have no token that the plugin can use, or that allows a restore after losing all of them. ${step} ${optIn}`
    : `Set the chart's bootstrap token as snapshotToken in statefulApps.clusters[].consul. ${NOT_NOW}`;
}

/** The operator's step if access to Consul is denied. */
export function consulAccessStep({ inputs }: AssessContext): NextStep {
  const lacksToken = [...inputs.probes.values()].some(({ errors }) =>
    errors.some(it => it.kind === 'acl'),
  );
  if (!lacksToken) return accessStep();
  return operatorStep(
    chartAccessFix(inputs) ??
      `${accessStep().sentence} A token requires operator:read, agent:read and node:read; see dist-packages/docs/consul-access.md#create-a-read-token.`,
  );
}
