import { useApiHolder } from '@backstage/core-plugin-api';
import {
  AccessView,
  AppRef,
  parseAppId,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import useAsync from 'react-use/esm/useAsync';
import { statefulAppsApiRef } from '../api';

interface Access extends Pick<
  AccessView,
  'ownersFrom' | 'isCreator' | 'whyUnowned' | 'missingOwners' | 'alertsProblem'
> {
  isLoading: boolean;
  isKnown: boolean;
  /** `false` while the answer is unknown, because the backend enforces permissions. */
  isDenied(permission: { name: string }): boolean;
}

/** The user's permissions on an app or, without one, on all apps. */
export function useAccess(ref?: AppRef): Access {
  const api = useApiHolder().get(statefulAppsApiRef);
  const id = ref && stringifyAppRef(ref);
  const { value, loading } = useAsync(
    async () => api?.getAccess?.(id ? parseAppId(id) : undefined),
    [api, id],
  );
  return {
    isLoading: loading && api?.getAccess !== undefined,
    ownersFrom: value?.ownersFrom,
    isCreator: value?.isCreator,
    whyUnowned: value?.whyUnowned,
    missingOwners: value?.missingOwners,
    alertsProblem: value?.alertsProblem,
    isKnown: value !== undefined,
    isDenied: ({ name }) => value?.permissions.includes(name) === false,
  };
}
