import { isError, toError } from '@backstage/errors';
import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ClientRequest, IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';

/** A request body. An iterable is streamed, and can be sent only once. */
export type RequestBody = string | Uint8Array | AsyncIterable<Uint8Array>;

/**
 * Sends the request that `open` creates, and resolves when the response headers
 * arrive.
 */
export function exchange(
  open: () => ClientRequest,
  headTimeoutMs: number,
  body?: RequestBody,
  isRepeat = false,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const request = open();
    const timer = setTimeout(() => {
      request.destroy(
        new GatewayError(
          'timeout',
          `The API server did not respond within ${headTimeoutMs / 1000} s.`,
        ),
      );
    }, headTimeoutMs);
    request.once('close', () => clearTimeout(timer));
    let isAnswered = false;
    request.once('response', response => {
      isAnswered = true;
      clearTimeout(timer);
      // The body's reader handles its errors. Once the reader is gone, an abort
      // would be an uncaught error and crash the process.
      response.on('error', () => {});
      resolve(response);
    });
    request.on('error', (error: NodeJS.ErrnoException) => {
      // After the headers, the body's reader gets the error.
      if (isAnswered) return;
      // The API server may close an idle connection just as it is reused. A GET
      // is safe to send again.
      const isIdleClose = request.reusedSocket && error.code === 'ECONNRESET';
      if (isIdleClose && request.method === 'GET' && !isRepeat) {
        resolve(exchange(open, headTimeoutMs, body, true));
      } else {
        reject(error);
      }
    });
    if (typeof body === 'object' && Symbol.asyncIterator in body) {
      // A source that fails must not end the request as if it were complete.
      const source = Readable.from(body, { objectMode: false });
      source.on('error', error => request.destroy(error)).pipe(request);
      request.once('close', () => source.destroy());
    } else {
      request.end(body);
    }
  });
}

/** Explains why a request got no complete response. */
export function unreachableError(
  error: unknown,
  cluster: ClusterDetails,
): GatewayError {
  if (error instanceof GatewayError) return error;
  // An aborted request fails with the signal's reason as its cause.
  if (isError(error) && error.cause instanceof GatewayError) return error.cause;
  const { code = '', message }: NodeJS.ErrnoException = toError(error);
  const { host } = new URL(cluster.url);
  if (/CERT|SELF_SIGNED|ALTNAME|UNABLE_TO_(GET|VERIFY)/.test(code)) {
    return new GatewayError(
      'unreachable',
      `The certificate of the API server at ${host} is not trusted (${message}). Set caData or caFile for this cluster.`,
      { cause: error },
    );
  }
  // A timeout is a DOMException, whose code is a bare number.
  const reason = code && typeof code === 'string' ? code : message;
  return new GatewayError(
    'unreachable',
    `Cannot connect to the API server at ${host} (${reason}). Check that it is running and reachable from this backend.`,
    { cause: error },
  );
}
