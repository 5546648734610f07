import { ResponseError } from '@backstage/errors';

/** The error that the backend's client throws for an error response. */
export async function backendError(
  status: number,
  message: string,
): Promise<Error> {
  const body = {
    error: { name: 'NotAllowedError', message },
    response: { statusCode: status },
  };
  return ResponseError.fromResponse(
    new Response(JSON.stringify(body), {
      status,
      headers: { 'Content-Type': 'application/json' },
    }) as never,
  );
}
