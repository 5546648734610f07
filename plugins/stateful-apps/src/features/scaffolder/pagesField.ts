import { createFormField } from '@backstage/plugin-scaffolder-react/alpha';
import { IdentityPagesPicker } from './IdentityPagesPicker';
import { pagesSchema } from './schemas';
import { validatePages } from './validate';

/** IdentityPagesPicker with its validation and schema. */
export const pagesField = createFormField({
  name: 'IdentityPagesPicker',
  component: IdentityPagesPicker,
  validation: validatePages,
  schema: pagesSchema,
});
