import { useApiHolder } from '@backstage/core-plugin-api';
import { routeResolutionApiRef } from '@backstage/frontend-plugin-api';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import useAsync from 'react-use/esm/useAsync';
import { templateRouteRef } from '../routes';

const NAMESPACE = 'default';

/**
 * The URL of a template's form, if the catalog has the template. Always
 * `undefined` in the old frontend system.
 */
export function useTemplateLink(templateName: string): string | undefined {
  const apis = useApiHolder();
  const catalogApi = apis.get(catalogApiRef);
  const { value: template } = useAsync(
    async () =>
      catalogApi?.getEntityByRef({
        kind: 'template',
        namespace: NAMESPACE,
        name: templateName,
      }),
    [catalogApi, templateName],
  );
  const route = apis.get(routeResolutionApiRef)?.resolve(templateRouteRef);
  return template && route?.({ namespace: NAMESPACE, templateName });
}
