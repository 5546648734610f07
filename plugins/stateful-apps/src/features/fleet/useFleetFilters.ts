import {
  AppKindName,
  HEALTH_STATES,
  HealthState,
  PROTECTION_STATES,
  RESTORE_TEST_STATES,
} from '@stateful-apps/backstage-plugin-common';
import {
  ADVICE_REASONS,
  APP_SORT_KEYS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useMemo } from 'react';
import { useSearchParams } from 'react-router-dom';
import { AppListQuery } from '../../api';

/** What the fleet page can be filtered by; kept in the URL, so that a view can be shared. */
export type FleetFilters = Pick<
  AppListQuery,
  | 'cluster'
  | 'namespace'
  | 'kind'
  | 'state'
  | 'search'
  | 'owner'
  | 'mine'
  | 'node'
  | 'protection'
  | 'restoreTest'
  | 'recommendation'
  | 'sort'
  | 'order'
>;

/** The kinds that can be chosen. */
export const APP_KINDS: readonly AppKindName[] = ['consul', 'web', 'other'];

/** The columns that the page sorts by. */
export const SORT_KEYS = APP_SORT_KEYS.filter(it => it !== 'backup');

/** The states in a comma-separated list, unless it has an unknown one. */
export function parseStates<T extends string>(
  known: readonly T[],
  text?: string | null,
): T[] | undefined {
  const names = new Set((text ?? '').split(','));
  const states = known.filter(it => names.has(it));
  return states.length === names.size ? states : undefined;
}

/** A value in the URL that a filter does not know. */
export interface UnknownFilter {
  name: keyof FleetFilters;
  value: string;
}

/**
 * The filters in the URL, a function that updates them, and the unknown values
 * in the URL.
 */
export function useFleetFilters(): [
  FleetFilters,
  (change: FleetFilters) => void,
  UnknownFilter[],
] {
  const [parameters, setParameters] = useSearchParams();
  const filters = useMemo(
    (): FleetFilters => ({
      cluster: parameters.get('cluster') || undefined,
      namespace: parameters.get('namespace')?.trim().toLowerCase() || undefined,
      kind: APP_KINDS.find(kind => kind === parameters.get('kind')),
      state: HEALTH_STATES.find(state => state === parameters.get('state')) as
        HealthState | undefined,
      search: parameters.get('search') || undefined,
      owner: parameters.get('owner') || undefined,
      mine: parameters.get('mine') === 'true' || undefined,
      node: parameters.get('node') || undefined,
      protection: parseStates(PROTECTION_STATES, parameters.get('protection')),
      restoreTest: parseStates(
        RESTORE_TEST_STATES,
        parameters.get('restoreTest'),
      ),
      recommendation: ADVICE_REASONS.find(
        it => it === parameters.get('recommendation'),
      ),
      sort: SORT_KEYS.find(key => key === parameters.get('sort')),
      order: (['asc', 'desc'] as const).find(
        order => order === parameters.get('order'),
      ),
    }),
    [parameters],
  );
  const setFilters = (change: FleetFilters) =>
    setParameters(
      previous => {
        const next = new URLSearchParams(previous);
        for (const [name, value] of Object.entries(change)) {
          if (value) next.set(name, String(value));
          else next.delete(name);
        }
        return next;
      },
      { replace: true },
    );
  const unknown = (
    [
      'kind',
      'state',
      'protection',
      'restoreTest',
      'recommendation',
      'sort',
      'order',
    ] as const
  ).flatMap(name => {
    const value = parameters.get(name);
    return value && !filters[name] ? [{ name, value }] : [];
  });
  return [filters, setFilters, unknown];
}
