import { createFormField } from '@backstage/plugin-scaffolder-react/alpha';
import { PreflightReview } from './PreflightReview';
import { preflightSchema } from './schemas';
import { validatePreflight } from './validate';

/** PreflightReview with its validation and schema. */
export const preflightField = createFormField({
  name: 'PreflightReview',
  component: PreflightReview,
  validation: validatePreflight,
  schema: preflightSchema,
});
