/** Options of a request. */
export interface Message {
  /** Strings and bytes are sent unchanged, anything else as JSON. */
  body?: unknown;
  authorization?: string;
  headers?: Record<string, string>;
  signal?: AbortSignal;
}

/** An HTTP request that follows no redirects. */
export function send(
  method: string,
  url: string,
  { body, authorization, headers, signal }: Message,
): Promise<Response> {
  const isRaw = typeof body === 'string' || body instanceof Uint8Array;
  return fetch(url, {
    method,
    headers: {
      ...(authorization && { authorization }),
      ...(body !== undefined && { 'content-type': 'application/json' }),
      ...headers,
    },
    body: isRaw ? body : JSON.stringify(body),
    redirect: 'manual',
    signal,
  });
}
