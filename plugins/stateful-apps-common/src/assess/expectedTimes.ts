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
