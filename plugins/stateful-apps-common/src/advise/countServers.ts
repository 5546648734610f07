/** For example "1 server", "2 servers". @internal */
export function formatServerCount(count: number): string {
  return count === 1 ? '1 server' : `${count} servers`;
}
