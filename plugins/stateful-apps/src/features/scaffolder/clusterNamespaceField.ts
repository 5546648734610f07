import { createFormField } from '@backstage/plugin-scaffolder-react/alpha';
import { ClusterNamespacePicker } from './ClusterNamespacePicker';
import { placeSchema } from './schemas';
import { validatePlace } from './validate';

/** ClusterNamespacePicker with its validation and schema. */
export const clusterNamespaceField = createFormField({
  name: 'ClusterNamespacePicker',
  component: ClusterNamespacePicker,
  validation: validatePlace,
  schema: placeSchema,
});
