import { useApi } from '@backstage/core-plugin-api';
import {
  AppKindName,
  AppListView,
} from '@stateful-apps/backstage-plugin-common';
import { useEffect, useState } from 'react';
import { statefulAppsApiRef } from '../api';
import { listKnownApps } from './listKnownApps';

/**
 * The backend's maximum page size. Unhealthy apps sort first, so they are on
 * this page.
 */
const MAX_APPS = 200;

/** The apps that the user may see, for a picker. */
export function useKnownApps(kind?: AppKindName): {
  list?: AppListView;
  error?: Error;
} {
  const api = useApi(statefulAppsApiRef);
  const [found, setFound] = useState<{ list?: AppListView; error?: Error }>({});
  useEffect(() => {
    const controller = new AbortController();
    setFound({});
    listKnownApps(api, { kind, limit: MAX_APPS }, controller.signal).then(
      list => setFound({ list }),
      error => controller.signal.aborted || setFound({ error }),
    );
    return () => controller.abort();
  }, [api, kind]);
  return found;
}
