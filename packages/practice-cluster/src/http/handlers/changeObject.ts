import { apiErrors } from '../../machinery/apiErrors';
import { decodeObject } from '../../machinery/decodeObject';
import { DecodeReport } from '../../machinery/decode/DecodeReport';
import { updateManagedFields } from '../../machinery/fields/updateManagedFields';
import { FieldError } from '../../machinery/validation/FieldError';
import { invalid } from '../../machinery/validation/invalid';
import { ResourceDefinition } from '../../machinery/ResourceDefinition';
import { ApiError, KubeObject } from '../../types';
import { ResourceContext } from '../RequestContext';
import { WriteOptions } from './readWriteOptions';
import { reportFieldProblems } from './reportFieldProblems';
import { storeChange } from './storeChange';
import { strictDecodingError } from './strictDecodingError';
import { writeOrigin } from './writeOrigin';

/** A client's change to an object. */
export interface Change {
  make(current: KubeObject): unknown;
  report?: DecodeReport;
  /**
   * For a patch: the text by which an error describes the patch or its result.
   */
  describe?(made: unknown): string;
}

/** Stores a change from a PUT, or from a patch other than server-side apply. */
export function changeObject(
  context: ResourceContext,
  options: WriteOptions,
  change: Change,
): KubeObject {
  const { definition, target, services } = context;
  const name = target.name!;
  const current = services.store.get(definition.name, target.namespace, name);
  if (!current) throw apiErrors.notFound(definition, name);
  const made = change.make(current);
  const { report = { duplicates: new Set(), problems: [] } } = change;
  const refuse = (why: string) =>
    change.describe
      ? invalidPatch(change.describe(made), why)
      : strictDecodingError(definition, why);
  const wanted = change.describe
    ? decodePatched(definition, made, report, refuse)
    : decodeObject(definition, made, report);
  reportFieldProblems(context, options, report.problems, refuse);
  const origin = writeOrigin(context, options);
  return storeChange(context, options, { current, wanted }, next =>
    updateManagedFields(origin, next, current),
  );
}

/** If the patched object cannot be decoded, the error blames the patch. */
function decodePatched(
  definition: ResourceDefinition,
  made: unknown,
  report: DecodeReport,
  refuse: (why: string) => ApiError,
): KubeObject {
  const subject = 'cannot be read';
  try {
    return decodeObject(definition, made, report, subject);
  } catch (error) {
    const { message } = error as Error;
    const prefix = `${subject}: `;
    if (!message.startsWith(prefix)) throw error;
    throw refuse(message.slice(prefix.length));
  }
}

function invalidPatch(patch: string, why: string): ApiError {
  return invalid({ group: '', kind: '' }, '', [
    FieldError.invalid('patch', patch, why),
  ]);
}
