/** Formats a timestamp as Kubernetes' `Time`: RFC 3339, whole seconds. */
export function formatTime(milliseconds: number): string {
  return `${new Date(milliseconds).toISOString().slice(0, 19)}Z`;
}
