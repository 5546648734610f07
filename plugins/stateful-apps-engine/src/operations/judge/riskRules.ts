import { RepairRisk, RepairRiskCode } from '../../common';

/** The evidence that turns advice into a required risk, as the manual words them after "If". */
export const RISK_CONDITIONS = {
  votes: 'the replicas appear to vote',
  replicates: 'the replicas appear to replicate',
  gitOps: 'the PVC has a marker of Flux or Argo CD',
};

type RiskCondition = keyof typeof RISK_CONDITIONS;

/** A risk's row in the manual. Its links start at `docs/`. */
export interface RiskRule {
  /** Completes "The plan…". */
  meaning: string;
  /** How to avoid the risk. */
  remedy: string;
  /** Makes the risk advice, which stops nobody: always, or unless this condition holds. A loss is never advice. */
  advice?: 'always' | { unless: RiskCondition };
}

/** What each risk means, and when it must be accepted. The manual's table is generated from this one. */
export const RISK_RULES: Record<RepairRiskCode, RiskRule> = {
  EmptyDirCleared: {
    meaning: 'Clears an ephemeral volume that may hold data',
    remedy:
      '[State which volumes hold data](show-your-app.md#state-which-volumes-hold-data).',
  },
  ContainerDataLost: {
    meaning: 'Replaces a container whose data directory is on no volume',
    remedy: 'Mount a PVC there, or state that there is no data.',
  },
  HostPathDataLeft: {
    meaning:
      "Stops a pod whose data is on a `hostPath` or Azure's local NVMe, and whose next pod may start on another node",
    remedy: 'Move the data to a PVC with a local or network volume.',
  },
  MajorityRemoved: {
    meaning:
      'Leaves half or fewer of the replicas, which may form a [quorum](show-your-app.md#quorums)',
    remedy:
      "Get all replicas ready, and remove members with the app's own tools.",
  },
  VoterNotRemoved: {
    meaning:
      'Scales down an app whose replicas may vote, so that a missing member still counts',
    remedy: "Remove the member with the app's own tools first.",
    advice: { unless: 'votes' },
  },
  EmptyReplica: {
    meaning: 'Adds a replica without the data behind a Service',
    remedy: "Set up the app's replication.",
  },
  EmptyStart: {
    meaning:
      'Scales up from 0 and starts a replica empty, although a snapshot or a restored replica has the data',
    remedy: 'Restore first, or start only the restored replicas.',
  },
  ShardRemoved: {
    meaning: 'Removes a replica that may have the only copy of a shard',
    remedy:
      'Move the shards, or [state that the replicas are copies](show-your-app.md#state-how-the-replicas-relate).',
  },
  DataUnavailable: {
    meaning:
      'Stops a member while a part of the data, such as a [NATS stream](member-health.md#nats-jetstream), takes no writes or is catching up',
    remedy: 'Wait, or fix that first unless the fix requires the restart.',
    advice: 'always',
  },
  SharedClaim: {
    meaning: 'Adds a replica that mounts the same PVC as the others',
    remedy:
      'Use `volumeClaimTemplates`, in a [new StatefulSet](helm-gitops.md#recreate-a-statefulset).',
  },
  MemoryDataLost: {
    meaning:
      'Stops a Redis that saves nothing, or every copy of a NATS stream in memory',
    remedy:
      'Store the data on disk. For Redis, you can state that there is no data.',
  },
  SurvivorStopped: {
    meaning: 'Stops the member that has the data from before `MajorityEmptied`',
    remedy: 'Save its data first.',
  },
  BrokenReplication: {
    meaning: 'Stops all of Patroni while a replica is not current',
    remedy: 'Fix the replica first.',
  },
  ManualFailover: {
    meaning: 'Restores all of Patroni, which may then elect no primary',
    remedy: '[Promote a pod](databases.md#restore-a-snapshot).',
  },
  UnpacedRollout: {
    meaning: 'Replaces pods that count as ready as soon as they start',
    remedy: 'Add a readiness probe, or set `minReadySeconds`.',
  },
  PendingRevision: {
    meaning: 'Restarts a pod into a template that has changed',
    remedy: 'Review the change, or roll it back.',
  },
  ClaimManaged: {
    meaning: 'Changes a PVC that Helm, Flux or Argo CD applies',
    remedy:
      '[Change the source](helm-gitops.md#a-pvc-that-the-source-applies).',
    advice: { unless: 'gitOps' },
  },
  FieldManaged: {
    meaning: 'Changes a field that Helm or server-side apply sets',
    remedy: 'Make the same change in the source.',
  },
  Autoscaled: {
    meaning: 'Scales an app that has a HorizontalPodAutoscaler',
    remedy: "Change the autoscaler's limits.",
  },
  LowMemory: {
    meaning:
      'Restores a backup that [may not fit in memory](reference/backups.md#memory-for-a-restore)',
    remedy: 'Raise `resources.limits.memory`.',
  },
  LicenseUnverified: {
    meaning:
      'Upgrades Consul Enterprise to 2.0, which rejects a license that HashiCorp issued',
    remedy: 'Install the new license first.',
  },
  ConsulDowngrade: {
    meaning: 'Rolls running Consul servers back to an older version',
    remedy:
      '[Restore a backup](operations.md#if-a-pod-does-not-recover) instead.',
  },
  CopyFailedTest: {
    meaning: 'Restores a copy that failed its [restore test](restore-tests.md)',
    remedy: 'Choose a copy that passed.',
  },
  PartialRestore: {
    meaning:
      'Restores a [snapshot](snapshots.md) on only some replicas of an unknown app, or a set that lacks a PVC',
    remedy: 'Restore all volumes from one set.',
  },
  ReplicasMayDiffer: {
    meaning:
      'Restores several replicas from snapshots of a running app that is not queried',
    remedy:
      '[Take the snapshots at 0 replicas](restore-volume.md#restore-replicas-consistently).',
    advice: { unless: 'replicates' },
  },
  RestoredFilesChanged: {
    meaning:
      "Restores a volume that a web server's init container mounts, or whose pod template or config has changed since the snapshot",
    remedy: 'Roll back the change first.',
  },
  DisruptionBudgetExceeded: {
    meaning:
      '[Restores all replicas](restore-volume.md#restore-all-replicas), although a PDB forbids stopping them together',
    remedy: 'Announce the outage.',
  },
  OrderedStart: {
    meaning:
      'Restores a quorum under `OrderedReady`, whose first pod may wait for its peers',
    remedy: "Have `kubectl` ready for the status's command.",
  },
  AttributesClassDiffers: {
    meaning:
      'Restores a PVC whose VolumeAttributesClass is not that of its template',
    remedy: 'Take a snapshot first, because the undo is refused.',
  },
  GossipKeyUnverified: {
    meaning:
      'Empties a Consul server after a Secret has changed, and cannot compare the gossip key',
    remedy: 'Compare the key with `consul keyring -list`.',
  },
  WriteMayBeRejected: {
    meaning:
      'Needs a write that Kubernetes sends or that cannot be dry-run, and a similar write is rejected',
    remedy:
      '[Read the rule](admission.md#a-policy-rejects-a-replicas-pod-or-pvc), or [have it lifted](admission.md#a-rule-requires-pods-to-have-an-owner).',
  },
  MemoryReduced: {
    meaning: 'Replaces a pod with one that has a lower memory limit',
    remedy: 'Raise the limit in the pod template.',
  },
  OperatorBypassed: {
    meaning:
      'Expands PVCs beyond the template of an operator, which may then reject that size',
    remedy:
      'If the operator can expand volumes, set the size in its resource instead.',
    advice: 'always',
  },
  EditOverwritten: {
    meaning: 'Changes a setting whose fields were edited outside the plugin',
    remedy: 'Check the diff, and repeat the edit afterwards.',
  },
  NodeBeingRemoved: {
    meaning:
      'Repairs a quorum on a node whose removal only an annotation delays',
    remedy: '[Save the data](repair.md#prepare) first.',
  },
  HostDataGivenUp: {
    meaning:
      'Repairs a quorum by deleting the node-local PVCs of hosts that are confirmed off',
    remedy: 'Bring a host back instead, which loses nothing.',
  },
  NoNodeFits: {
    meaning:
      "Adds a pod that no present node fits, or raises a request above every allowed node's size",
    remedy: 'Check the request, add a node, or rely on your autoscaler.',
  },
};

/** What a check has found, and which of the conditions hold. */
export type RiskFinding = Pick<RepairRisk, 'sentence' | 'rejections'> &
  Partial<Record<RiskCondition, boolean>>;

/** Turns a finding into a plan's risk. Nothing else sets `isRequired`. */
export function createRisk(
  code: RepairRiskCode,
  finding: RiskFinding,
): RepairRisk {
  const { sentence, rejections } = finding;
  const { advice } = RISK_RULES[code];
  const isRequired = !advice || (advice !== 'always' && finding[advice.unless]);
  return {
    code,
    sentence,
    ...(isRequired && { isRequired }),
    ...(rejections && { rejections }),
  };
}
