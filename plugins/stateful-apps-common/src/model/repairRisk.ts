/**
 * The risks that a plan can have. With `isLoss`, data or a majority is at stake,
 * and neither a template nor a service token can accept the risk.
 *
 * @public
 */
export const REPAIR_RISKS = {
  EmptyDirCleared: { isLoss: true },
  ContainerDataLost: { isLoss: true },
  HostPathDataLeft: { isLoss: true },
  MajorityRemoved: { isLoss: true },
  EmptyReplica: { isLoss: false },
  EmptyStart: { isLoss: false },
  UnpacedRollout: { isLoss: false },
  PendingRevision: { isLoss: false },
  FieldManaged: { isLoss: false },
  Autoscaled: { isLoss: false },
  GossipKeyUnverified: { isLoss: false },
  LowMemory: { isLoss: true },
  ConsulDowngrade: { isLoss: true },
  CopyFailedTest: { isLoss: true },
  PartialRestore: { isLoss: false },
  RestoredFilesChanged: { isLoss: false },
  DisruptionBudgetExceeded: { isLoss: true },
  OrderedStart: { isLoss: false },
  AttributesClassDiffers: { isLoss: false },
  BrokenReplication: { isLoss: true },
  MemoryDataLost: { isLoss: true },
  SurvivorStopped: { isLoss: true },
  ManualFailover: { isLoss: false },
  ShardRemoved: { isLoss: false },
  SharedClaim: { isLoss: false },
  LicenseUnverified: { isLoss: false },
  WriteMayBeRejected: { isLoss: false },
  MemoryReduced: { isLoss: false },
  EditOverwritten: { isLoss: false },
  NoNodeFits: { isLoss: false },
  NodeBeingRemoved: { isLoss: true },
  HostDataGivenUp: { isLoss: true },
  VoterNotRemoved: { isLoss: false },
  ReplicasMayDiffer: { isLoss: false },
  ClaimManaged: { isLoss: false },
  OperatorBypassed: { isLoss: false },
  DataUnavailable: { isLoss: false },
} as const;

/** The code of a risk, stable across versions. @public */
export type RepairRiskCode = keyof typeof REPAIR_RISKS;

/** Harm that the prechecks can neither confirm nor rule out. @public */
export interface RepairRisk {
  code: RepairRiskCode;
  sentence: string;
  /** Set if an approval must list the code in `acceptsRisks`. Any other risk is advice. */
  isRequired?: true;
  /** For `WriteMayBeRejected`: the API server's messages, without object names. Accepting the risk covers only these. */
  rejections?: string[];
}
