import { createFormField } from '@backstage/plugin-scaffolder-react/alpha';
import { storageSchema } from './schemas';
import { StorageClassPicker } from './StorageClassPicker';
import { validateStorage } from './validate';

/** StorageClassPicker with its validation and schema. */
export const storageClassField = createFormField({
  name: 'StorageClassPicker',
  component: StorageClassPicker,
  validation: validateStorage,
  schema: storageSchema,
});
