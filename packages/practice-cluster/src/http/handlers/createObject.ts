import { decodeObject } from '../../machinery/decodeObject';
import { updateManagedFields } from '../../machinery/fields/updateManagedFields';
import { ApiError } from '../../types';
import { readObject } from '../readObject';
import { ResourceContext } from '../RequestContext';
import { readWriteOptions } from './readWriteOptions';
import { reportFieldProblems } from './reportFieldProblems';
import { sendObject } from './sendObject';
import { storeNewObject } from './storeNewObject';
import { strictDecodingError } from './strictDecodingError';
import { writeOrigin } from './writeOrigin';

/** `POST` to a collection. */
export async function createObject(context: ResourceContext): Promise<void> {
  const { definition } = context;
  const options = readWriteOptions(context);
  const { value, report } = await readObject(context.request, definition.kind);
  const object = decodeObject(definition, value, report);
  reportFieldProblems(context, options, report.problems, why =>
    strictDecodingError(definition, why),
  );
  if (object.metadata.resourceVersion) {
    throw new ApiError(
      500,
      '',
      'resourceVersion should not be set on objects to be created',
    );
  }
  const origin = writeOrigin(context, options);
  const created = storeNewObject(context, options, object, draft =>
    updateManagedFields(origin, draft),
  );
  await sendObject(context, 201, created);
}
