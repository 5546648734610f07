import { FieldError } from '../../machinery/validation/FieldError';
import { mediaTypeOf } from '../mediaTypeOf';
import { RequestContext } from '../RequestContext';
import { invalidOptions } from './invalidOptions';
import { queryParameters } from './queryParameters';

/** The media type of server-side apply. Its JSON is YAML, too. */
export const APPLY_PATCH = 'application/apply-patch+yaml';

const MAX_MANAGER_BYTES = 128;
const VALIDATIONS = ['', 'Ignore', 'Strict', 'Warn'];

/** The query options of a create, update or patch. */
export interface WriteOptions {
  /** Runs all checks and defaults and responds, but stores nothing. */
  dryRun: boolean;
  /** Default: the client's name from its user agent. */
  fieldManager: string;
  /** Whether an apply takes ownership of conflicting fields. */
  force: boolean;
  /** How to treat unknown or duplicate fields. */
  fieldValidation: 'Ignore' | 'Warn' | 'Strict';
}

/** Throws 422 with the real API's message. */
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

/** The user agent up to its first slash, without unprintable characters. */
function clientName(headers: { 'user-agent'?: string }): string {
  const [name] = (headers['user-agent'] ?? '').split('/');
  return name.replace(/[^\x20-\x7e]/g, '').slice(0, MAX_MANAGER_BYTES);
}
