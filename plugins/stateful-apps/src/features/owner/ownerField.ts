import { createFormField } from '@backstage/plugin-scaffolder-react/alpha';
import { StatefulAppOwnerPicker } from './StatefulAppOwnerPicker';

/** StatefulAppOwnerPicker for the new frontend system. */
export const ownerField = createFormField({
  name: 'StatefulAppOwnerPicker',
  component: StatefulAppOwnerPicker,
});
