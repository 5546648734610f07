import { identityApiRef, useApi } from '@backstage/core-plugin-api';
import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import { ComponentType, useEffect, useRef } from 'react';
import useAsync from 'react-use/esm/useAsync';

type Props = FieldExtensionComponentProps<string>;

/** The scaffolder's OwnerPicker, with the user's group preselected if the user is in exactly one group. */
export function StatefulAppOwnerPicker(props: Props) {
  const { formData, onChange, registry } = props;
  const identityApi = useApi(identityApiRef);
  const { value: group } = useAsync(async () => {
    const { ownershipEntityRefs } = await identityApi.getBackstageIdentity();
    const groups = ownershipEntityRefs.filter(ref => ref.startsWith('group:'));
    return groups.length === 1 ? groups[0] : undefined;
  }, [identityApi]);

  // Preselect once, so that the user can clear the field.
  const isSettled = useRef(false);
  useEffect(() => {
    if (isSettled.current || (!formData && !group)) return;
    isSettled.current = true;
    if (!formData) onChange(group);
  }, [formData, group, onChange]);

  // The scaffolder does not export its OwnerPicker, but registers it with the form.
  const { OwnerPicker, StringField } = registry.fields;
  const Picker = (OwnerPicker ??
    StringField) as unknown as ComponentType<Props>;
  return <Picker {...props} />;
}
