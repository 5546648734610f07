/**
 * Whether a server of this version has `consul operator raft transfer-leader`,
 * which Consul added in 1.15. An unknown version counts as too old.
 */
export function canTransferLeadership(version: string | undefined): boolean {
  const match = /^v?(\d+)\.(\d+)/.exec(version ?? '');
  if (!match) return false;
  const [major, minor] = [Number(match[1]), Number(match[2])];
  return major > 1 || (major === 1 && minor >= 15);
}

/** Explains why {@link canTransferLeadership} is false. */
export function transferUnsupportedReason(version: string | undefined): string {
  return `Leadership transfer requires Consul 1.15, and the leader ${
    version ? `runs ${version}` : 'does not report its version'
  }.`;
}
