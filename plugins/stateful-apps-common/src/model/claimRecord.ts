/** What a PVC shows of how it got its volume. */
export interface ClaimOrigin {
  /** Set if its volume was filled from a snapshot or another source. */
  hasDataSource?: true;
  /** The VolumeSnapshot in its namespace that filled its volume. */
  filledFrom?: string;
  /** Set if it named its volume when it was created. */
  choseVolume?: true;
  /** Set if Kubernetes chose the volume for it, which then was provisioned or existed. */
  wasGivenVolume?: true;
}

/** Where a replica reads its data. An absent field is not known. */
export interface DataPlace {
  claimUid?: string;
  volumeName?: string;
  volumeUid?: string;
  /** The `subPath` of each mount. */
  paths?: string[];
  /** The app's data directory on the volume. */
  directory?: string;
  /** For a `hostPath`: the node. */
  node?: string;
}

/** A time in which a replica had one data in one place. It lasts until the next span. */
export interface DataSpan extends DataPlace {
  /** The name of the data. Writes and restores keep it, and an empty volume starts a new one. */
  data: string;
  /** Absent if the data is older than what is known. */
  from?: string;
  /** Set if nobody has answered whether this is the expected data. */
  isAsked?: true;
  /** The label of the restore that filled the volume. */
  restore?: string;
}

/** Why a replica's present data is not the expected one. */
export interface ClaimLoss {
  /** `expected` follows from scaling, and raises no alarm. */
  state: 'open' | 'expected' | 'ended';
  /** The last change. Absent in the records of 0.11.0 and earlier. */
  at?: string;
  /** The first change, until which the replica had the expected data. */
  since?: string;
  /** As in `RecordedLoss`. */
  earlierAcceptance?: string;
  /** What changed, as a sentence. Absent if an empty PVC replaced the earlier one. */
  change?: string;
  /** Set while only a person knows whether the data is there: the name of the change in an answer. */
  question?: string;
  /** Set if the earlier PVC had another name, and so may still exist. */
  formerName?: string;
  formerCreatedAt?: string;
  /** Set if the earlier PVC was an earlier StatefulSet's. */
  isRecreated?: true;
  /** The last dump before the loss. Its tool forgets that time with its next run. */
  dumpAt?: string;
}

/** The data of one volume of one replica. */
export interface RecordedClaim {
  name: string;
  uid: string;
  createdAt?: string;
  /** The StatefulSet under which the PVC was first seen. */
  setUid: string;
  /** The replica's position when it last ran, counted from `ordinals.start`. */
  index?: number;
  /** Set from a scale-down, which stopped `some` or `all` replicas, until the replica returns. `gone` is `some`, once the PVC is deleted too. */
  away?: 'some' | 'gone' | 'all';
  /** Oldest first. The last one is present. Absent in the records of 0.11.0 and earlier. */
  spans?: DataSpan[];
  /** The name of the data that the replica should have. */
  expected?: string;
  loss?: ClaimLoss;
  /** Only in the records of 0.11.0 and earlier: the replica's previous PVC. */
  former?: { uid: string; setUid: string; name?: string; createdAt?: string };
}

/** A restore of volumes. Its times are Unix seconds. */
export interface RecordedRestore {
  /** Tells two restores of one set apart. */
  sequence: number;
  at: number;
  /** When the restored data was saved. */
  dataAt: number;
  /** Set if it replaced the data of all replicas, also of those that it did not restore. */
  isWhole?: boolean;
  /** The PVCs that it has filled or set aside. */
  claims: string[];
}

/** Which data an app's volumes hold. It is stored by the app's name, so it outlives the StatefulSet. */
export interface ClaimRecord {
  setUid: string;
  /** Empty if no tool is known to manage the StatefulSet. */
  source: string;
  /** The source that a label suggests. Argo CD may first mark an app when it recreates it. */
  possibleSource?: string;
  claims: RecordedClaim[];
  /** A restored PVC can be lost together with its label. */
  restores?: RecordedRestore[];
  /** When the StatefulSet was first found missing. */
  goneAt?: string;
}
