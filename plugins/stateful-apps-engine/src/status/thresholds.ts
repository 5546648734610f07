/** Times after which a transient state counts as stuck, in milliseconds. */
export const THRESHOLDS = {
  /**
   * Data is stale if the API server has not responded for longer. It is polled
   * after 15 s of silence and has 5 s to respond.
   */
  proofAge: 20_000,
  /**
   * An older probe result is ignored. Members are polled at least every 60 s.
   */
  probeAge: 150_000,
  /** Gossip lists a killed server as alive for six to nine seconds. */
  gossip: 12_000,
  /**
   * A follower hears from its leader twice a second, and starts an election
   * after five seconds of silence.
   */
  leaderContact: 3_000,
  /**
   * A starting server is polled every second, and counts as unresponsive after
   * this time.
   */
  firstAnswer: 15_000,
  /**
   * For a PVC that is pending without a reason, a pod that is not created or
   * set up, and an unobserved change.
   */
  pending: 120_000,
  unschedulable: 60_000,
  /** A crash-looping container counts as recovered after running this long. */
  stable: 60_000,
  /** The kubelet needs a moment after the grace period to remove a pod. */
  terminating: 30_000,
  /**
   * For a pod that makes no progress or stays unready. Matches a Deployment's
   * default `progressDeadlineSeconds`.
   */
  notReady: 600_000,
  /** For an app that has no leader, no primary or no ready majority. */
  outage: 180_000,
  /** An outage ends once the app has served for this long. */
  recovered: 20_000,
  /** Consul elects a leader within 25 s after the leader's host loses power. */
  noLeader: 60_000,
  /**
   * Gossip may list a member as failed for this long after its container
   * starts.
   */
  memberFailed: 60_000,
  /**
   * Autopilot checks for dead servers every ten seconds, and removes them as
   * soon as the quorum allows.
   */
  ghost: 90_000,
  /**
   * Servers are polled in turn, so they may report two leaders around an
   * election.
   */
  disagreement: 15_000,
  /**
   * By then, gossip and Kubernetes have detected whether an unresponsive server
   * is gone.
   */
  silence: 45_000,
  /**
   * A symptom whose cause is in a log. A brief one may only coincide with the
   * log line.
   */
  explained: 15_000,
  /** A server whose settings keep it from joining. By then `retry-join` has been tried twice. */
  misconfigured: 45_000,
  /**
   * An empty server joins Raft within 80 s and becomes a voter soon after. New
   * clusters form within 30 s.
   */
  notInRaft: 300_000,
} as const;

/**
 * Usual durations of automatic recovery, in milliseconds, measured on
 * Kubernetes 1.34 with Consul 1.22. Exceeding one means "slower than usual";
 * `THRESHOLDS` defines "stuck".
 */
export const EXPECTED_DURATIONS = {
  /** From the creation of a pod until its containers run, with the image on the node. */
  podStart: 15_000,
  /** From a container's exit until its restart, for the first few restarts. */
  containerRestart: 20_000,
  /**
   * From a server's start until it is a voter, if its predecessor left
   * gracefully.
   */
  joinAfterLeave: 35_000,
  /**
   * The same if the predecessor was killed: its name and address stay reserved
   * for a while.
   */
  joinAfterLoss: 80_000,
  /** From the last leader contact until a new leader, after a power loss. */
  election: 25_000,
  /** From autopilot's `StableSince` until the server is a voter. */
  promotion: 20_000,
  /** From an empty server's first response until the cluster has formed. */
  forming: 30_000,
  /** From a node failure until Kubernetes evicts its pods, by default. */
  eviction: 300_000,
} as const;
