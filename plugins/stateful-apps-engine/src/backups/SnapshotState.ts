import { SnapshotDigest } from './diff';

/** A record besides a key. @internal */
export interface NamedDigest {
  digest: string;
  /** Never a secret. Absent if the record has no name that is safe to show. */
  name?: string;
}

/** A service instance in the catalog. */
export interface CatalogService {
  /** For reports: the service with its node and address. */
  name: string;
  /** The service that this is an instance of. */
  service: string;
  /** The `address:port` that the catalog serves. */
  endpoint: string;
  /** Whether one of its own checks is critical. */
  isFailing: boolean;
}

/** A node in the catalog, with its services by ID. @internal */
export interface CatalogEntry {
  id: string;
  address: string;
  isServer: boolean;
  /** Whether it has a `serfHealth` check. An external node has none, even if it has an ID. */
  hasAgent: boolean;
  /** Whether its agent, or the Helm chart's endpoints controller, has registered it and keeps its services current. */
  isSynced: boolean;
  /** Whether a check of the node is critical, which fails all its services. */
  isFailing: boolean;
  services: Map<string, CatalogService>;
  /** IDs of the sessions that end if the node is deregistered. */
  sessions: string[];
}

/** A snapshot's digest with all that a restore must know besides keys. @internal */
export interface SnapshotState extends SnapshotDigest {
  /** Records by type and ID. With a key selection, only sessions. An ID can be a secret. */
  others: Map<string, Map<string, NamedDigest>>;
  /** The ID of the session that holds each selected key. With a selection, also one holder of each semaphore. */
  locks: Map<string, string>;
  /** IDs of the sessions with the behavior `delete`, whose keys end with them. */
  deletingSessions: Set<string>;
  /** By node name, without the nodes of other partitions, segments and peers. */
  catalog: Map<string, CatalogEntry>;
  /** The prefixes under which Vault stores its data, whatever the selection. */
  vaultPaths: string[];
  /** Selected keys that the KV API cannot address: not UTF-8, or in an Enterprise namespace. */
  unaddressableKeys: Set<string>;
}
