import { AdviceSource, AppRef } from '@stateful-apps/backstage-plugin-common';
import { lazy, Suspense, useState } from 'react';
import { Button } from '../../components/Button';
import { useText } from '../../hooks/useText';

const ScheduleDialog = lazy(() =>
  import('./ScheduleDialog').then(it => ({ default: it.ScheduleDialog })),
);

/** A button that opens the schedule dialog. It requires no loaded app, so a list's row can show it. */
export function SetSchedule(props: {
  app: AppRef & { source?: AdviceSource };
}) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  return (
    <div>
      <Button size="small" color="primary" onClick={() => setOpen(true)}>
        {t('repair.schedule.open')}
      </Button>
      <Suspense>
        {isOpen && (
          <ScheduleDialog app={props.app} onClose={() => setOpen(false)} />
        )}
      </Suspense>
    </div>
  );
}
