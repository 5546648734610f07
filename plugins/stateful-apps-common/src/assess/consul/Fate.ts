/**
 * What has become of a server.
 *
 * - `alive`: it answers, or the others reach it.
 * - `away`: it does not run now, and its data stand: it can come back as itself.
 * - `gone`: it will not come back, and its data neither.
 * - `unknown`: nobody can tell.
 *
 * @internal
 */
export type ServerStatus = 'alive' | 'away' | 'gone' | 'unknown';
