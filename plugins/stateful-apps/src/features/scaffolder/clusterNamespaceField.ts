import { createFormField } from '@backstage/plugin-scaffolder-react/alpha';
import { ClusterNamespacePicker } from '../../scaffolder/ClusterNamespacePicker';
import { placeSchema } from '../../scaffolder/placeSchema';
import { validatePlace } from './validate';

/** ClusterNamespacePicker with its rules. */
export const clusterNamespaceField = createFormField({
  name: 'ClusterNamespacePicker',
  component: ClusterNamespacePicker,
  validation: validatePlace,
  schema: placeSchema,
});
