import {
  AppView,
  RepairPlanView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { useCallback } from 'react';
import { StatefulAppsApi } from '../api';
import { QueryResult, useAppQuery } from './useAppQuery';
import { useNow } from './useNow';

const AGAIN_MS = 10_000;

/** What would be done to repair an app; made again as time passes, since some guards wait for it. */
export function useRepairPlan(
  { ref, revision }: AppView,
  request: RepairRequest,
): QueryResult<RepairPlanView> {
  const turn = useNow(now => Math.floor(now / AGAIN_MS));
  const ask = useCallback(
    async (api: StatefulAppsApi, app: AppView['ref']) => ({
      request,
      plan: await api.getRepairPlan(app, request),
    }),
    [request],
  );
  const { value, ...answer } = useAppQuery(ref, `${revision} ${turn}`, ask);
  // The plan of another request says nothing about this one.
  return value?.request === request ? { ...answer, value: value.plan } : answer;
}
