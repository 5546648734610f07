/** An error in the Raft data that prevents startup. @public */
export class RaftStartError extends Error {}
