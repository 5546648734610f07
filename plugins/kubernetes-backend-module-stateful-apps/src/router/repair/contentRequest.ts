import { Request, Response } from 'express';
import { z } from 'zod';
import { GatewayContext } from '../GatewayContext';
import { parseRequest } from '../parseRequest';
import { requestSignal } from '../../http/context';
import { repairTarget } from '../../repair/consulRoute';
import { repairSchemas } from '../../repair/schemas';

/** 4 GiB, the default limit of a backup, at 1 MB/s. To load that much, `backend.server.requestTimeout` has to be as long. */
const TIMEOUT_MS = 75 * 60_000;

/** Limits a command's output apart from the content; enough for an agent's configuration. */
const MAX_BYTES = 1024 * 1024;

/** What a request for the content of a server says, and how it is sent on. */
export function contentRequest<T extends string>(
  context: GatewayContext,
  request: Request,
  response: Response,
  contents: readonly T[],
) {
  const { content, ...target } = parseRequest(
    request,
    repairSchemas.target.extend({ content: z.enum(contents) }),
  );
  const signal = requestSignal(response, context.shutdown, TIMEOUT_MS);
  return {
    content,
    target,
    meta: { ...target, content },
    container: { ...target, uid: target.podUid, maxBytes: MAX_BYTES },
    upstream: async () => ({
      ...(await repairTarget(context, target)),
      headTimeoutMs: TIMEOUT_MS,
      signal,
    }),
    signal,
  };
}
