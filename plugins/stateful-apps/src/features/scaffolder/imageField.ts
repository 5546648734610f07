import { createScopedField } from '../../components/createScopedField';
import { ResolvedImage } from './ResolvedImage';
import { imageSchema } from './schemas';

/** StatefulAppImage with its schema. */
export const imageField = createScopedField({
  name: 'StatefulAppImage',
  component: ResolvedImage,
  schema: imageSchema,
});
