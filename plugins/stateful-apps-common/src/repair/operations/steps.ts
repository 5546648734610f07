import { expectedVoters } from '../../assess/consul/outsideServers';
import { RepairStep } from '../../model';
import { execCommand } from '../../shell/execIn';
import { quote, shellCommand } from '../../lib/shell';
import { OperationCase } from '../small/SmallCase';

/**
 * Waits until the app is as it is wanted: Consul's servers all vote and have
 * caught up, the pods of other apps are ready.
 *
 * @param pod - a server that can be asked meanwhile.
 * @internal
 */
export function awaitHealthyStep(
  { context, view, outside }: OperationCase,
  options: { replicas?: number; pod?: string } = {},
): RepairStep {
  const { set } = context;
  const { replicas = set.replicas, pod = `${set.name}-${set.startOrdinal}` } =
    options;
  const voters = expectedVoters(context, outside, replicas);
  const kubectl = shellCommand`kubectl -n ${set.namespace}`;
  const isConsul = view.kind === 'consul';
  const watch =
    set.updateStrategy === 'OnDelete'
      ? `${kubectl} get statefulset ${quote(set.name)} --watch`
      : `${kubectl} rollout status statefulset/${quote(
          set.name,
        )} --timeout=10m`;
  const peers = execCommand(set, pod, 'consul operator raft list-peers');
  return {
    sentence: isConsul
      ? 'Wait until all servers vote again.'
      : 'Wait until all pods are ready.',
    commands: [
      watch,
      ...(isConsul
        ? [
            `until [ "$(${peers} | grep -c ' true ')" -eq ${voters} ]; do sleep 2; done`,
          ]
        : []),
    ],
    expects: isConsul
      ? `${voters} servers vote. A new one votes some 10 s after it has caught up.`
      : `${replicas} of ${replicas} pods are ready.`,
    action: { type: 'await', until: isConsul ? 'voters' : 'ready' },
  };
}
