import {
  AppView,
  RepairPlanView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { useCallback, useState } from 'react';
import { StatefulAppsApi } from '../../api';
import { QueryResult, useAppQuery } from '../../hooks/useAppQuery';
import { useNow } from '../../hooks/useNow';

/** The plan that somebody reads while it is made again and again. */
export interface DisplayedPlan {
  /** The newest; valid as long as when this plan was first shown. */
  plan?: RepairPlanView;
  /** Whether it took the place of one that could have been approved. */
  isAnother: boolean;
  /** Takes the newest with a validity of its own. */
  renew(): void;
}

/** Keeps in mind which plan the reader has seen first, and whether another one took its place. */
export function useDisplayedPlan(
  request: RepairRequest,
  newest: RepairPlanView | undefined,
): DisplayedPlan {
  const [first, setFirst] = useState<{
    request: RepairRequest;
    plan: RepairPlanView;
    isAnother: boolean;
  }>();
  const renew = () =>
    newest && setFirst({ request, plan: newest, isAnother: false });
  const before = first?.request === request ? first.plan : undefined;
  if (newest && newest.id !== before?.id) {
    const isAnother = before !== undefined && !before.refusedBy;
    setFirst({ request, plan: newest, isAnother });
  }
  return {
    plan: newest && {
      ...newest,
      expiresAt: (newest.id === before?.id ? before : newest).expiresAt,
    },
    isAnother: first?.isAnother ?? false,
    renew,
  };
}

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
