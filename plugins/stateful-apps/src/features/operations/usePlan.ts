import {
  AppView,
  RepairPlanView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { operationOf } from '@stateful-apps/backstage-plugin-common/internal';
import {
  useCallback,
  useContext,
  useEffect,
  useReducer,
  useState,
} from 'react';
import { StatefulAppsApi } from '../../api';
import { QueryResult, useAppQuery } from '../../hooks/useAppQuery';
import { ServerClock, useNow } from '../../hooks/useNow';
import { usePoll } from '../../hooks/usePoll';
import { documentVisibility } from '../../live/browser';

/**
 * The plan that the user is reading while it is refreshed in the background.
 */
export interface DisplayedPlan {
  /** The latest plan, with the expiry time from when it was first shown. */
  plan?: RepairPlanView;
  /**
   * Whether the plan replaced a different plan that could have been approved.
   */
  isAnother: boolean;
  /** Adopts the latest plan's expiry time. */
  renew(): void;
}

/**
 * Remembers which plan the user saw first, and whether a different plan
 * replaced it.
 */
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

const REFRESH_MS = 10_000;
/** Once a plan's wait is over, the approval should not wait for the next refresh. */
const DUE_REFRESH_MS = 2_000;

/**
 * The plan for a repair. It is refreshed periodically, because some prechecks
 * depend on elapsed time.
 */
export function useRepairPlan(
  { ref, revision }: Pick<AppView, 'ref' | 'revision'>,
  request: RepairRequest,
): QueryResult<RepairPlanView> & { refresh: () => void } {
  const ahead = useContext(ServerClock);
  const [dueAt, setDueAt] = useState<string>();
  const isDue = useNow(
    now => dueAt !== undefined && now + ahead >= Date.parse(dueAt),
  );
  const [turn, reload] = useReducer((count: number) => count + 1, 0);
  usePoll(reload, isDue ? DUE_REFRESH_MS : REFRESH_MS);
  useEffect(() => {
    if (isDue && !documentVisibility.isHidden()) reload();
  }, [isDue]);
  const load = useCallback(
    async (api: StatefulAppsApi, app: AppView['ref']) => ({
      request,
      plan: await api.getRepairPlan(app, request),
    }),
    [request],
  );
  // These plans include dry runs, which are too costly to repeat for every probe.
  const isCostly = operationOf(request).readsAppObjects;
  const { value, ...answer } = useAppQuery(
    ref,
    isCostly ? turn : `${revision} ${turn}`,
    load,
  );
  if (value?.plan.wait?.until !== dueAt) setDueAt(value?.plan.wait?.until);
  // The plan of another request says nothing about this one.
  const plan = value?.request === request ? { value: value.plan } : {};
  return { ...answer, ...plan, refresh: reload };
}
