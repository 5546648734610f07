import { ResponseError } from '@backstage/errors';

/** What the client of our backend throws where that answers with an error. */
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
