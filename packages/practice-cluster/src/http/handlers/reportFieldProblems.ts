import { ApiError } from '../../types';
import { RequestContext } from '../RequestContext';
import { WriteOptions } from './readWriteOptions';

/**
 * Handles unknown or duplicate fields as `fieldValidation` requests: refuses
 * with 400, warns, or ignores them.
 *
 * @param refuse - Builds the error from its reason.
 */
export function reportFieldProblems(
  { response }: Pick<RequestContext, 'response'>,
  { fieldValidation }: Pick<WriteOptions, 'fieldValidation'>,
  problems: readonly string[],
  refuse: (why: string) => ApiError,
): void {
  if (problems.length === 0 || fieldValidation === 'Ignore') return;
  if (fieldValidation === 'Strict') {
    throw refuse(`strict decoding error: ${problems.join(', ')}`);
  }
  response.setHeader(
    'Warning',
    problems.map(problem => `299 - ${JSON.stringify(headerText(problem))}`),
  );
}

/** Headers allow only printable ASCII. */
function headerText(text: string): string {
  return text.replace(/[^\x20-\x7e]/g, '?');
}
