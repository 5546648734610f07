import { apiErrors } from '../../machinery/apiErrors';
import { isPlainObject } from '../../machinery/patch/isPlainObject';
import { readBody } from '../readBody';
import { ResourceContext } from '../RequestContext';
import { DeleteOptions, parseDeleteOptions } from './parseDeleteOptions';

/** `DeleteOptions` of the body, or of the query where there is none. Throws 400. */
export async function readDeleteOptions(
  context: ResourceContext,
): Promise<DeleteOptions> {
  const text = (await readBody(context.request)).toString();
  return parseDeleteOptions(
    text.trim() === ''
      ? Object.fromEntries(context.url.searchParams)
      : parse(text),
  );
}

function parse(text: string): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(text);
    if (isPlainObject(value)) return value;
  } catch {
    // Invalid JSON gets the same error below as any other non-object.
  }
  throw apiErrors.badRequest(
    'the object provided is unrecognized (must be of type DeleteOptions)',
  );
}
