import { createFormField } from '@backstage/plugin-scaffolder-react/alpha';
import { appSchema } from './schemas';
import { StatefulAppPicker } from './StatefulAppPicker';
import { validateApp } from './validate';

/** StatefulAppPicker with its validation and schema. */
export const appField = createFormField({
  name: 'StatefulAppPicker',
  component: StatefulAppPicker,
  validation: validateApp,
  schema: appSchema,
});
