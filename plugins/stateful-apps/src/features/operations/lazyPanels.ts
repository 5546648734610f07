import { HealthState } from '@stateful-apps/backstage-plugin-common';
import { lazy, useEffect } from 'react';

/** Leaves the network to the page's first requests. */
const PRELOAD_DELAY_MS = 3_000;

const loadPlanDialog = () =>
  import('./PlanDialog').then(it => ({ default: it.PlanDialog }));
const loadRunPanel = () =>
  import('./RunPanel').then(it => ({ default: it.RunPanel }));

export const PlanDialog = lazy(loadPlanDialog);
export const RunPanel = lazy(loadRunPanel);

/** Downloads both panels before anybody opens them, because an outage can also affect Backstage's web server. */
export function usePreloadedPanels(state: HealthState): void {
  useEffect(() => {
    const timer = setTimeout(
      // The next change of the state, or opening a panel, repeats a failed download.
      () => Promise.allSettled([loadPlanDialog(), loadRunPanel()]),
      state === 'healthy' ? PRELOAD_DELAY_MS : 0,
    );
    return () => clearTimeout(timer);
  }, [state]);
}
