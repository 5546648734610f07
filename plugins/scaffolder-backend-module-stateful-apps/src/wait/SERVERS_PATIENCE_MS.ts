/** For how long a command in a server may fail: a new cluster takes its tokens in within seconds of its first election. */
export const SERVER_COMMAND_TIMEOUT_MS = 30_000;
