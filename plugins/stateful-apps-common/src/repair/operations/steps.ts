import { expectedVoters } from '../../assess/consul/outsideServers';
import { listNames } from '../../lib/format';
import { execCommand, quote, shellCommand } from '../../lib/shell';
import { ClaimFacts, PodFacts, RepairAction, RepairStep } from '../../model';
import { Survivor } from '../consul/facts/RepairFacts';
import { snapshotFile } from '../consul/steps/commands';
import { OperationCase } from './OperationCase';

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
      ? 'Wait until all servers are voters.'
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
      ? `${voters} servers are voters. A new server becomes a voter about 10 s after it catches up.`
      : `${replicas} of ${replicas} pods are ready.`,
    action: { type: 'await', until: isConsul ? 'voters' : 'ready' },
  };
}

type Change = Extract<RepairAction, { type: 'change-set' }>['change'];

/** @param command - what follows `kubectl -n …`. @internal */
export function changeSetStep(
  { context: { set } }: OperationCase,
  change: Change,
  told: { sentence: string; command: string; expects: string },
): RepairStep {
  return {
    sentence: told.sentence,
    commands: [`kubectl -n ${quote(set.namespace ?? '')} ${told.command}`],
    expects: told.expects,
    action: { type: 'change-set', setUid: set.uid, change },
  };
}

/** Before its pod: the next pod would take it as it is. @internal */
export function deleteClaimStep(
  { name, namespace, uid }: ClaimFacts,
  sentence: string,
): RepairStep {
  return {
    sentence,
    commands: [
      shellCommand`kubectl -n ${namespace} delete pvc ${name} --wait=false`,
    ],
    expects: 'The PVC is Terminating, and is deleted once no pod uses it.',
    isPointOfNoReturn: true,
    action: { type: 'delete-claim', claim: name, claimUid: uid },
  };
}

/** The StatefulSet makes others of these names. @internal */
export function deletePodsStep(
  pods: readonly PodFacts[],
  options: { isForced?: boolean; sentence?: string } = {},
): RepairStep {
  const { isForced, sentence } = options;
  const names = pods.map(({ name }) => name);
  const flags = isForced ? ' --force --grace-period=0' : '';
  return {
    sentence:
      sentence ??
      `Delete ${names.length > 1 ? 'pods' : 'pod'} ${listNames(names)}.`,
    commands: [
      shellCommand`kubectl -n ${pods[0].namespace} delete pod ${names}` + flags,
    ],
    expects: `The StatefulSet recreates the ${
      names.length > 1 ? 'pods' : 'pod'
    }.`,
    action: {
      type: 'delete-pods',
      pods: pods.map(({ name, uid }) => ({ pod: name, podUid: uid })),
      ...(isForced && { gracePeriodSeconds: 0 }),
    },
  };
}

/**
 * Has the pod of a claim that was deleted make room for the next one. One
 * without a node does not hold its claim and starts on the new one: it may run
 * by the time when this step comes.
 *
 * @internal
 */
export function replaceClaimPodSteps(
  pod: PodFacts,
  sentence?: string,
): RepairStep[] {
  return pod.nodeName ? [deletePodsStep([pod], { sentence })] : [];
}

const IN_POD = '/tmp/consul.snap';

/** Saves all that the servers have before one of them gives it up. @internal */
export function saveSnapshotStep(
  subject: OperationCase,
  { name, pin }: Survivor,
): RepairStep {
  const { set } = subject.context;
  const file = snapshotFile(subject);
  const save = `consul snapshot save ${IN_POD} >&2 && cat ${IN_POD} && rm ${IN_POD}`;
  const token = set.app.consul?.acl
    ? ` A snapshot requires a management token, so the plugin copies the data of ${name} instead.`
    : '';
  return {
    sentence: `Save a snapshot of all data outside the cluster.${token}`,
    commands: [
      `${execCommand(set, name, `sh -c ${quote(save)}`)} > ${file}`,
      `tar -tzf ${file} | grep state.bin`,
    ],
    expects: 'The output is state.bin. Keep the file until the app is healthy.',
    action: { type: 'save-snapshot', server: pin },
  };
}
