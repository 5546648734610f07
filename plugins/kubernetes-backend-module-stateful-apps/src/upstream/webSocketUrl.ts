import { buildUrl } from '../apiServer/paths';
import { Connection } from '../apiServer/connection';

/** As `buildUrl`, for a WebSocket. */
export function webSocketUrl(
  { url: base }: Connection,
  segments: readonly string[],
  query: Readonly<Record<string, string>>,
): URL {
  const url = buildUrl(base, segments, query);
  url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:';
  return url;
}
