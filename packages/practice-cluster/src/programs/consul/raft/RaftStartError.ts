/** An error in the Raft data that prevents startup. */
export class RaftStartError extends Error {}
