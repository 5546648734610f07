import {
  ClaimFacts,
  execCommand,
  listNames,
  PodFacts,
  quote,
  RepairAction,
  RepairStep,
  shellCommand,
} from '../../../common';
import { expectedVoters } from '../../../status/consul/outsideServers';
import { assessPatroni, patronictl } from '../../../status/replication/patroni';
import { OperationCase } from '../../facts/OperationCase';
import { Survivor } from '../../facts/RepairFacts';
import { snapshotFile } from './consulCommands';

/** The scheduler can overlook the node affinity of a reserved volume. A run deletes such a pod itself. */
export const IF_MISPLACED =
  'If a pod stays Pending with the event "NodeAffinity check failed", delete the pod and keep its PVCs.';

/**
 * Waits until all Consul servers are up-to-date voters, or until all pods of
 * another app are ready.
 *
 * @param pod - A server that can be queried in the meantime.
 */
export function awaitHealthyStep(
  { context, view, outside }: OperationCase,
  options: { replicas?: number; pod?: string; isRestore?: boolean } = {},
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
      : `${kubectl} rollout status statefulset/${quote(set.name)} --timeout=10m`;
  const patroni = assessPatroni(context);
  if (
    patroni &&
    replicas > 0 &&
    context.slots.length > 0 &&
    (patroni.primary || options.isRestore)
  ) {
    return {
      sentence: 'Wait until there is a primary, and the new pods follow it.',
      commands: [watch, patronictl(context, context.slots[0], 'list')],
      expects:
        'One member is the leader. The others have its timeline and no lag.',
      action: { type: 'await', until: 'ready', needsPrimary: true },
    };
  }
  if (view.provider) {
    return {
      sentence:
        'Wait until the pods are ready and their members have caught up.',
      commands: [watch],
      expects: `${replicas} of ${replicas} pods are ready. Before you continue, check with the app's own tools that every member has caught up.`,
      action: { type: 'await', until: 'ready' },
    };
  }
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

/** @param command - what follows `kubectl -n …`. */
export function changeSetStep(
  { context: { set } }: OperationCase,
  change: Change,
  text: { sentence: string; command: string; expects: string },
): RepairStep {
  return {
    sentence: text.sentence,
    commands: [`kubectl -n ${quote(set.namespace ?? '')} ${text.command}`],
    expects: text.expects,
    action: { type: 'change-set', setUid: set.uid, change },
  };
}

/** Must run before the pod is deleted, or the next pod would reuse the PVC. */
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

/** Deletes pods, which the StatefulSet then recreates. */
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
    expects: `The StatefulSet recreates the ${names.length > 1 ? 'pods' : 'pod'}.`,
    action: {
      type: 'delete-pods',
      pods: pods.map(({ name, uid }) => ({ pod: name, podUid: uid })),
      ...(isForced && { gracePeriodSeconds: 0 }),
    },
  };
}

/**
 * Deletes the pod of a deleted PVC. An unscheduled pod is kept: it does not
 * hold its PVC, and may already be running on the new PVC by this step.
 */
export function replaceClaimPodSteps(
  pod: PodFacts,
  sentence?: string,
): RepairStep[] {
  return pod.nodeName ? [deletePodsStep([pod], { sentence })] : [];
}

const IN_POD = '/tmp/consul.snap';

/** Saves the cluster's data before one server's copy is deleted. */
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
