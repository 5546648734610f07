/**
 * Times after which what may be on its way counts as stuck, in milliseconds.
 *
 * @public
 */
export const THRESHOLDS = {
  /** Data whose API server has not answered for longer are of then, not of now. It is asked after 15 s of silence and has 5 s to answer. */
  proofAge: 20_000,
  /** A probe that is older tells nothing about now. Members are asked every 60 s at least. */
  probeAge: 150_000,
  /** A killed server is alive to the others for six to nine seconds. */
  gossip: 12_000,
  /** A follower hears its leader twice a second, and calls an election after five seconds of silence. */
  leaderContact: 3_000,
  /** A server that has just started is asked each second; one that has said nothing by then is silent. */
  firstAnswer: 15_000,
  /** A claim without a reason, a pod that is not made, or cannot be set up on its node, a change that is not taken up. */
  pending: 120_000,
  unschedulable: 60_000,
  /** A container that ended again and again, and has run for so long now. */
  stable: 60_000,
  /** A pod that should have ended; the kubelet needs a moment after the grace period. */
  terminating: 30_000,
  /** A pod that gets no further, or runs and is not ready; as `progressDeadlineSeconds` of a Deployment. */
  notReady: 600_000,
  /** Consul elects within 25 s after the power cut of the leader's machine. */
  noLeader: 60_000,
  /** A member that others see failed right after its container started has not been noticed yet. */
  memberFailed: 60_000,
  /** Autopilot looks for dead servers every ten seconds, and removes them as soon as the quorum allows it. */
  ghost: 90_000,
  /** Servers that are asked one after the other may name two leaders while one follows the other. */
  disagreement: 15_000,
  /** A server that stopped answering: by then gossip and Kubernetes have noticed if it is gone. */
  silence: 45_000,
  /** A server whose settings keep it from joining. By then `retry-join` has been tried twice. */
  misconfigured: 45_000,
  /** A new server without data is in raft after 80 s at the latest, and a voter soon after; new clusters form within 30 s. */
  notInRaft: 300_000,
} as const;

/**
 * How long what heals by itself mostly takes, in milliseconds, measured on
 * Kubernetes 1.34 with Consul 1.22. Beyond it something takes longer than
 * usual; when it counts as stuck is another matter (`THRESHOLDS`).
 *
 * @internal
 */
export const EXPECTED_DURATIONS = {
  /** From the creation of a pod until its containers run, with the image on the node. */
  podStart: 15_000,
  /** From the end of a container until it is started anew, the first times. */
  containerRestart: 20_000,
  /** From the start of a server until it is a voter, after the one before it had left. */
  joinAfterLeave: 35_000,
  /** The same, where the one before it was killed: the others hold on to its name and address for a while. */
  joinAfterLoss: 80_000,
  /** From the last word of a leader to the next leader, after a power cut. */
  election: 25_000,
  /** From the time that autopilot calls a new server stable until it is a voter. */
  promotion: 20_000,
  /** From the first answer of an empty server until all of them have formed a cluster. */
  forming: 30_000,
  /** From the loss of a node until Kubernetes gives its pods up, where nothing else is set. */
  eviction: 300_000,
} as const;
