/**
 * Whom servers join, as it is told. Cloud providers take access keys in
 * `-retry-join`; of those only the provider's name is shown.
 *
 * @internal
 */
export function redactJoinAddress(
  addresses: readonly string[],
): string | undefined {
  if (addresses.length === 0) return undefined;
  const provider = /provider=["']?([\w-]+)/.exec(addresses[0])?.[1];
  const first =
    provider && provider !== 'k8s' ? `provider=${provider}` : addresses[0];
  return addresses.length > 1
    ? `${first} and ${addresses.length - 1} more`
    : first;
}
