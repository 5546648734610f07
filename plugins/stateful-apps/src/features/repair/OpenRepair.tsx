import { AppView, RepairsView } from '@stateful-apps/backstage-plugin-common';
import { lazy, Suspense } from 'react';
import { runningRepair } from '../../hooks/runningRepair';
import { QueryResult } from '../../hooks/useAppQuery';
import { useOpenRepair } from '../../hooks/useOpenRepair';
import { RunningRepair } from '../../components/repair/RunningRepair';

const PlanDialog = lazy(() =>
  import('./PlanDialog').then(module => ({ default: module.PlanDialog })),
);
const RunPanel = lazy(() =>
  import('./RunPanel').then(module => ({ default: module.RunPanel })),
);

/** The plan or the repair that the address asks for; else that one runs, where one does. */
export function OpenRepair(props: {
  view: AppView;
  repairs: QueryResult<RepairsView>;
}) {
  const { view, repairs } = props;
  const { open, show } = useOpenRepair(view.ref);
  if (open && 'id' in open) {
    return (
      <Suspense fallback={null}>
        <RunPanel
          key={open.id}
          app={view.ref}
          id={open.id}
          onClose={() => show(undefined)}
        />
      </Suspense>
    );
  }
  const running = runningRepair(repairs.value);
  return (
    <>
      {running && <RunningRepair run={running} />}
      {open && (
        <Suspense fallback={null}>
          <PlanDialog
            view={view}
            request={open.request}
            off={repairs.value?.off}
            onAsk={request => show({ request })}
            onApproved={run => {
              repairs.retry();
              show({ id: run.id });
            }}
            onClose={() => show(undefined)}
          />
        </Suspense>
      )}
    </>
  );
}
