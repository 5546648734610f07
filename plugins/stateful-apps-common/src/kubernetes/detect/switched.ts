/** A switch as settings show it. @internal */
export function formatEnabled(on: boolean | undefined): string | undefined {
  if (on === undefined) return undefined;
  return on ? 'enabled' : 'off';
}
