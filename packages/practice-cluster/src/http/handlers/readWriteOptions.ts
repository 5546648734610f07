import { FieldError } from '../../machinery/validation/FieldError';
import { mediaTypeOf } from '../mediaTypeOf';
import { RequestContext } from '../RequestContext';
import { invalidOptions } from './invalidOptions';
import { queryParameters } from './queryParameters';

/** The media type of server-side apply. Its JSON is YAML, too. @public */
export const APPLY_PATCH = 'application/apply-patch+yaml';

const MAX_MANAGER_BYTES = 128;
const VALIDATIONS = ['', 'Ignore', 'Strict', 'Warn'];

/** What a create, update or patch says of itself in its query. @public */
export interface WriteOptions {
  /** All checks, defaults and the answer; nothing is stored. */
  dryRun: boolean;
  /** Who writes; the client's name where it says none. */
  fieldManager: string;
  /** An apply takes over the fields that it conflicts about. */
  force: boolean;
  /** What is done about fields that the kind does not have, or that come twice. */
  fieldValidation: 'Ignore' | 'Warn' | 'Strict';
}

/** Throws 422 in the API's words. @public */
export function readWriteOptions(
  context: Pick<RequestContext, 'request' | 'url'> & {
    target: { verb: string };
  },
): WriteOptions {
  const query = context.url.searchParams;
  const dryRun = query.getAll('dryRun').filter(value => value !== '');
  const fieldManager = query.get('fieldManager') ?? '';
  const fieldValidation = query.get('fieldValidation') ?? '';
  const force = queryParameters.flag(query, 'force');
  const isApply = mediaTypeOf(context.request) === APPLY_PATCH;
  const errors: FieldError[] = [];
  if (context.target.verb === 'patch') {
    if (isApply && fieldManager === '') {
      errors.push(
        FieldError.required('fieldManager', 'is required for apply patch'),
      );
    } else if (!isApply && query.has('force')) {
      errors.push(
        FieldError.forbidden(
          'force',
          'may not be specified for non-apply patch',
        ),
      );
    }
  }
  if (Buffer.byteLength(fieldManager) > MAX_MANAGER_BYTES) {
    errors.push(FieldError.tooLong('fieldManager', MAX_MANAGER_BYTES));
  }
  if (dryRun.some(value => value !== 'All')) {
    errors.push(FieldError.notSupported('dryRun', dryRun, ['All']));
  }
  if (!VALIDATIONS.includes(fieldValidation)) {
    errors.push(
      FieldError.notSupported('fieldValidation', fieldValidation, VALIDATIONS),
    );
  }
  if (errors.length > 0) throw invalidOptions(context.target.verb, errors);
  return {
    dryRun: dryRun.length > 0,
    fieldManager: fieldManager || clientName(context.request.headers),
    force,
    fieldValidation: (fieldValidation ||
      'Warn') as WriteOptions['fieldValidation'],
  };
}

/** The first word of the user agent, as far as it can be printed. */
function clientName(headers: { 'user-agent'?: string }): string {
  const [name] = (headers['user-agent'] ?? '').split('/');
  return name.replace(/[^\x20-\x7e]/g, '').slice(0, MAX_MANAGER_BYTES);
}
