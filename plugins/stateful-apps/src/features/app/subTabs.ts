import { useApiHolder } from '@backstage/core-plugin-api';
import { permissionApiRef } from '@backstage/plugin-permission-react';
import {
  AppView,
  MissingOwners,
  statefulAppsDiagnosticsReadPermission,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { useSearchParams } from 'react-router-dom';
import useAsync from 'react-use/esm/useAsync';
import { useAccess } from '../../hooks/useAccess';
import { LogTopic } from '../logs/model';

const SUB_TABS = [
  'overview',
  'volumes',
  'protection',
  'raft',
  'logs',
  'history',
  'what-if',
  'recommendations',
  'config',
] as const;

/** A value of the `tab` query parameter. */
export type SubTab = (typeof SUB_TABS)[number];

/** The sub-tabs of one app. */
export interface SubTabs {
  available: SubTab[];
  current: SubTab;
  /** `false` if the app has owners without a link to an entity, or while that is loading. */
  mayLackOwners: boolean;
  whyUnowned?: string;
  missingOwners?: MissingOwners;
  /** The pods that the logs are filtered by. */
  pods: string[];
  logFilter: { search: string; topics: readonly LogTopic[] };
  setLogFilter(filter: SubTabs['logFilter']): void;
  linkTo(tab: SubTab, pods?: readonly string[]): string;
}

/**
 * Only a denial hides the logs, because the backend enforces the permission.
 * Unlike `usePermission`, this works in an app without the permission API.
 */
function useAreLogsDenied(resourceRef: string): boolean {
  const api = useApiHolder().get(permissionApiRef);
  const { value } = useAsync(
    async () =>
      api?.authorize({
        permission: statefulAppsDiagnosticsReadPermission,
        resourceRef,
      }),
    [api, resourceRef],
  );
  return value?.result === 'DENY';
}

/**
 * Reads the sub-tab from `?tab=`. A query parameter needs no route, so it works
 * in both frontend systems and wherever an adopter mounts the page.
 */
export function useSubTabs(view: AppView): SubTabs {
  const [parameters] = useSearchParams();
  const id = stringifyAppRef(view.ref);
  const areLogsDenied = useAreLogsDenied(id);
  const access = useAccess(view.ref);
  const applies: Partial<Record<SubTab, boolean>> = {
    raft: view.kind === 'consul',
    // Only the backend's answer includes the access rules and child groups.
    logs: access.isKnown
      ? !access.isDenied(statefulAppsDiagnosticsReadPermission)
      : !areLogsDenied,
    'what-if': view.identities.length > 0,
  };
  const available = SUB_TABS.filter(tab => applies[tab] ?? true);
  const asked = parameters.get('tab')?.trim().toLowerCase();
  // The manual promises both names.
  const wanted = asked === 'backups' ? 'protection' : asked;
  // Not in the URL, because a search can be for a secret.
  const [logFilter, setLogFilter] = useState<SubTabs['logFilter']>({
    search: '',
    topics: [],
  });
  return {
    available,
    mayLackOwners: !access.isLoading && !access.ownersFrom,
    whyUnowned: access.whyUnowned,
    missingOwners: access.missingOwners,
    current: available.find(tab => tab === wanted) ?? 'overview',
    pods: parameters
      .getAll('pod')
      .filter(pod => view.identities.some(({ name }) => name === pod)),
    logFilter,
    setLogFilter,
    linkTo(tab, pods = parameters.getAll('pod')) {
      const next = new URLSearchParams(parameters);
      next.set('tab', tab);
      next.delete('pod');
      for (const pod of pods) next.append('pod', pod);
      return `?${next}`;
    },
  };
}
