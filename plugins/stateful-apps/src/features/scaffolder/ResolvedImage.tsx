import { useApi } from '@backstage/core-plugin-api';
import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import {
  DEFAULT_IMAGES,
  resolveImage,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useEffect } from 'react';
import useAsync from 'react-use/esm/useAsync';
import { statefulAppsApiRef } from '../../api';
import { readPath } from './readPath';
import { ImageOptions } from './values';

/**
 * Shows nothing, and holds the image that a new app would get. The review lists
 * only form values, and a default in the template would override the config's.
 */
export function ResolvedImage(
  props: FieldExtensionComponentProps<string, ImageOptions>,
) {
  const { formContext, formData, onChange, uiSchema } = props;
  const { kind = 'consul', imageField = 'image' } =
    uiSchema['ui:options'] ?? {};
  const api = useApi(statefulAppsApiRef);
  const { value: options } = useAsync(() => api.getCreateOptions(), [api]);
  const typed = String(readPath(formContext?.formData, imageField) ?? '');
  const usual =
    options && (options.defaultImages?.[kind] ?? DEFAULT_IMAGES[kind]);
  const image = typed.trim() ? resolveImage(typed.trim(), usual) : usual;
  useEffect(() => {
    if (image !== formData) onChange(image);
  }, [image, formData, onChange]);
  return null;
}
