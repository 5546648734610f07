import { gatewayErrorOf } from '@stateful-apps/backstage-plugin-node';
import { malformedResponseError, truncatedResponseError } from './errors';

const MAX_HEAD_BYTES = 64 * 1024;

type Body = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/**
 * Reads the line of JSON that follows a response's keep-alive spaces.
 *
 * @throws GatewayError if that line reports a failure.
 */
export async function readHead<T extends object>(
  body: Body,
): Promise<{ head: T; rest: AsyncIterable<Uint8Array> }> {
  const chunks = chunksOf(body);
  const { line, after } = await readLine(chunks);
  async function* rest(): AsyncGenerator<Uint8Array> {
    yield after;
    yield* chunks;
  }
  return { head: parseHead(line), rest: rest() };
}

async function* chunksOf(body: Body): AsyncGenerator<Uint8Array> {
  try {
    yield* body;
  } catch (error) {
    throw truncatedResponseError(error);
  }
}

async function readLine(
  chunks: AsyncIterator<Uint8Array>,
): Promise<{ line: string; after: Uint8Array }> {
  let read = Buffer.alloc(0);
  while (read.length <= MAX_HEAD_BYTES) {
    const next = await chunks.next();
    if (next.done) {
      throw truncatedResponseError(new Error('The response ended early.'));
    }
    read = Buffer.concat([read, next.value]);
    const end = read.indexOf('\n');
    if (end >= 0) {
      const line = read.toString('utf8', 0, end);
      return { line, after: read.subarray(end + 1) };
    }
  }
  throw malformedResponseError('sent no snapshot header');
}

function parseHead<T>(line: string): T {
  let head: T & { error?: unknown };
  try {
    head = { ...JSON.parse(line) };
  } catch {
    throw malformedResponseError('sent no snapshot header');
  }
  if (head.error === undefined) return head;
  throw (
    gatewayErrorOf(head.error) ??
    malformedResponseError('sent an unknown error')
  );
}
