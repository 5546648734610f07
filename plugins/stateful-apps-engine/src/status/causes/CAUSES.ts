import { AppKindName, ConsulProbe, FailureMode } from '../../common';

/** A cause of failures that logs, events or probe errors reveal. */
export interface Cause {
  /** Matches one log line, event message or probe error. Absent if only the whole log reveals the cause. */
  pattern?: RegExp;
  /** Shown instead of the matching text, which can contain secrets. */
  cause: string;
  remedy: string;
  /** Default: every kind. */
  kinds?: readonly AppKindName[];
  /** The app's reason. Default: the reason that the symptom has. */
  mode?: FailureMode;
  /** The status also names the volume with the replica's data. */
  namesVolume?: true;
  /** The server cannot read its own data, so it needs another server's. */
  isDataUnreadable?: true;
  /** Harmless in a running container, so it only explains an exit. */
  isExitOnly?: true;
  /**
   * Both ends of a connection are suspects, and only the receiver logs it, once
   * per attempt. The function selects the servers that it applies to.
   */
  isAtFault?(probe: ConsulProbe, replicas: number): boolean;
  /** It obstructs the probes, not the app, so the status is unknown. */
  blocksProbes?: true;
}

const RESYNC =
  'If the other servers have a leader, resync this server from its menu, which deletes its data. Otherwise, copy the data directory before you change anything. To recover from another server or a backup, see dist-packages/docs/backup-restore.md#if-a-server-cannot-read-its-data.';

const TABLE = {
  DiskFull: {
    pattern: /no space left on device|disk quota exceeded/i,
    cause: 'The disk is full.',
    remedy: 'Expand the volume.',
    mode: 'VolumeFull',
    namesVolume: true,
  },
  RaftWalCorrupt: {
    pattern:
      /WAL is corrupt|unsealed segment is not at tail|wal-meta\.db: (?:invalid database|checksum error|version mismatch|file size too small)/,
    cause: 'The write-ahead log raft/wal in the data directory is corrupt.',
    remedy: RESYNC,
    isDataUnreadable: true,
    kinds: ['consul'],
    isExitOnly: true,
  },
  RaftDatabaseCorrupt: {
    pattern:
      /Failed to start Raft: .*(?:invalid database|checksum error|version mismatch|file size too small)/,
    cause: 'The file raft/raft.db in the data directory is corrupt.',
    remedy: RESYNC,
    isDataUnreadable: true,
    kinds: ['consul'],
    isExitOnly: true,
  },
  RaftStoreCorrupt: {
    // Both files are BoltDB databases, and BoltDB's panics name no file.
    pattern: /^panic: .*(?:freelist|invalid page type|page \d+ already freed)/,
    cause:
      'The file raft/raft.db or raft/wal/wal-meta.db in the data directory is corrupt.',
    remedy: RESYNC,
    isDataUnreadable: true,
    kinds: ['consul'],
    isExitOnly: true,
  },
  EtcdMemberEmptied: {
    pattern: /member \w+ has already been bootstrapped/,
    cause:
      'The member has lost its data, and etcd still lists it with its earlier ID.',
    remedy:
      'If the other members have a leader, run "etcdctl member remove <id>" and "etcdctl member add <name> --peer-urls=<url>". Then start it with --initial-cluster-state=existing.',
    kinds: ['other'],
    isExitOnly: true,
  },
  ReadOnlyFileSystem: {
    // The nginx image logs the same words, as a question, at a normal start.
    pattern: /read-only file system(?!\?)/i,
    cause: 'A write failed because the file system is read-only.',
    remedy:
      "Check readOnly in the volume mounts, readOnlyRootFilesystem, and the node's kernel log for disk errors.",
    isExitOnly: true,
  },
  GitRefNotFound: {
    pattern:
      /^fatal: (?:couldn't find remote ref|Remote branch .* not found|remote error: upload-pack: not our ref)/,
    cause: 'The Git repository has no such branch, tag or commit, or is empty.',
    remedy: 'Correct the ref. A commit requires its full hash.',
    isExitOnly: true,
  },
  GitRepositoryNotFound: {
    // Hosts ask for credentials for a missing repository too.
    pattern:
      /^fatal: (?:repository .* not found|could not read Username|Authentication failed|.* does not appear to be a git repository|.* not valid: is this a git repository|unable to access .* returned error: 40[134])/,
    cause: 'The Git repository does not exist, or requires credentials.',
    remedy: "Correct the repository's URL, or use a public repository.",
    isExitOnly: true,
  },
  GitCertificateUntrusted: {
    pattern: /^fatal: unable to access .*certificate/,
    cause: "The Git host's certificate is not trusted.",
    remedy: "Use an image with git that trusts the host's CA.",
    isExitOnly: true,
  },
  GitHostUnreachable: {
    pattern: /^fatal: unable to access /,
    cause: 'The pod cannot reach the Git host.',
    remedy:
      "Check the repository's URL, and the cluster's DNS, proxy and NetworkPolicies.",
    isExitOnly: true,
  },
  GitDestinationNotEmpty: {
    pattern: /^fatal: destination path .* already exists and is not an empty/,
    cause:
      'git clone requires an empty directory, but the volume has files from an earlier pod or a lost+found.',
    remedy:
      'Clone into a temporary directory, and copy the files to the volume.',
    isExitOnly: true,
  },
  GitFolderMissing: {
    pattern: / has no folder \d+ for \S+ at /,
    cause: "The Git repository has no folder for this replica's ordinal.",
    remedy:
      'Add the folder to the repository, or scale down. To serve the whole repository, remove its ordinal folders and create the app again.',
    isExitOnly: true,
  },
  PagesDenied: {
    pattern: /\/html\/.{0,200}permission denied/i,
    cause: 'The pages cannot be copied, because the volume is not writable.',
    remedy: "Use a volume that supports fsGroup, or correct the files' owner.",
    kinds: ['web'],
    isExitOnly: true,
  },
  PagesNotCopied: {
    pattern: /^The pages of \S+ could not be copied/,
    cause: 'The pages could not be copied to the volume.',
    remedy: 'Fix the error at the end of the log. The copy is then repeated.',
    isExitOnly: true,
  },
  DataDirectoryDenied: {
    pattern: /(?:raft|serf|node-id|data_dir).{0,200}permission denied/i,
    cause: 'Consul has no permission to write to its data directory.',
    remedy: "Set securityContext.fsGroup, or correct the files' owner.",
    kinds: ['consul'],
    isExitOnly: true,
  },
  RaftSnapshotTooNew: {
    pattern:
      /failed to restore snapshot.{0,400}(?:unrecognized msg type|Consul Enterprise log entry)/i,
    cause:
      'The Raft snapshot in the data directory is from a newer Consul version, or from Consul Enterprise.',
    remedy: 'Run the image that wrote the data. Do not delete the data.',
    kinds: ['consul'],
    isExitOnly: true,
  },
  // Consul logs this line after either of the two causes above too, so they come first.
  RaftSnapshotUnreadable: {
    pattern: /failed to load any existing snapshots/i,
    cause:
      'Consul cannot load any snapshot in raft/snapshots in the data directory.',
    remedy: RESYNC,
    isDataUnreadable: true,
    kinds: ['consul'],
    isExitOnly: true,
  },
  ConfigurationInvalid: {
    pattern:
      /^==> (?:failed to parse |error parsing flags|Unexpected extra arguments|config: |Error loading from |Failed to load cert|.* are mutually exclusive)|^flag provided but not defined|invalid config key |encrypt has invalid key|Unsupported (?:default ACL|down ACL) policy/i,
    cause: 'Consul rejects its configuration.',
    remedy: 'Correct the setting that the end of the log names.',
    kinds: ['consul'],
    isExitOnly: true,
  },
  AddressNotFound: {
    pattern:
      /(?:No|Multiple) (?:private IPv4|public IPv6) address(?:es)? found/,
    cause: 'Consul cannot choose the address to advertise.',
    remedy:
      'Pass the pod IP with -advertise. An app that this plugin created gets it with the next change of its pod settings.',
    kinds: ['consul'],
    isExitOnly: true,
  },
  GossipKeyMismatch: {
    pattern: /No installed keys could decrypt the message/i,
    cause:
      'Its gossip encryption key (encrypt) differs from the key of other servers.',
    remedy:
      'Give all servers the same gossip key. The keyring in the data directory (serf/local.keyring) overrides the configured key, so correct it too.',
    kinds: ['consul'],
    isAtFault: ({ members }, replicas) =>
      members !== undefined &&
      members.filter(it => it.role === 'server' && it.status === 'alive')
        .length <= Math.max(replicas / 2, 1),
  },
  CertificateExpired: {
    pattern: /(?:raft|rpc).{0,400}x509: certificate has expired/i,
    cause: 'A server certificate has expired or is not valid yet.',
    remedy:
      'Renew the certificate, then reload every server. Do not restart the servers before that.',
    kinds: ['consul'],
  },
  CertificateUntrusted: {
    pattern:
      /(?:raft|rpc).{0,400}x509: certificate (?:signed by unknown|is valid for)/i,
    cause: "The servers do not accept each other's certificates.",
    remedy:
      'Give all servers certificates from one CA, valid for server.<datacenter>.<domain>.',
    kinds: ['consul'],
  },
  TooManyOpenFiles: {
    pattern: /too many open files/i,
    cause: 'The process has reached its limit of open files.',
    remedy: "Raise the container runtime's limit, or reduce the connections.",
  },
  ConnectionLimit: {
    pattern: /status 429 .*too many concurrent connections/,
    cause:
      'Consul rejects health queries with HTTP 429, because their address has reached limits.http_max_conns_per_client.',
    remedy:
      "Raise limits.http_max_conns_per_client (default: 200) and reload the servers. All requests through the Kubernetes API server count as one client's.",
    kinds: ['consul'],
    blocksProbes: true,
  },
  StartupRefused: {
    cause:
      'Consul exits before its agent starts, which usually means an invalid configuration.',
    remedy: 'Correct the setting or file that the end of the log names.',
    kinds: ['consul'],
    isExitOnly: true,
  },
} satisfies Record<string, Cause>;

export type CauseCode = keyof typeof TABLE;

/** The known causes. If several apply, the first one is shown. */
export const CAUSES: Readonly<Record<CauseCode, Cause>> = TABLE;

export const CAUSE_CODES = Object.keys(CAUSES) as CauseCode[];

/** The first cause that a text reveals. */
export function matchCause(
  text: string,
  kind: AppKindName,
): CauseCode | undefined {
  return CAUSE_CODES.find(code => {
    const { kinds, pattern } = CAUSES[code];
    return (kinds?.includes(kind) ?? true) && pattern?.test(text);
  });
}
