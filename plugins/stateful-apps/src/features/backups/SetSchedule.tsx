import { AdviceSource, AppRef } from '@stateful-apps/backstage-plugin-common';
import { lazy, Suspense, useState } from 'react';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';

const ScheduleDialog = lazy(() =>
  import('./ScheduleDialog').then(it => ({ default: it.ScheduleDialog })),
);

/** A button that opens the schedule dialog. It requires no loaded app, so a list's row can show it. */
export function SetSchedule(props: {
  app: AppRef & { source?: AdviceSource };
  /** Whether the app may have a schedule already. */
  isChange?: boolean;
  /** Hides only the button, because saving a schedule must not close its dialog. */
  isHidden?: boolean;
  /** The schedule that applies now. */
  present?: string;
  /** If given, the dialog also has the schedule of restore tests. */
  tests?: { schedule?: string };
}) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  return (
    <div>
      {!props.isHidden && (
        <TextButton onClick={() => setOpen(true)}>
          {t(
            props.isChange
              ? 'repair.schedule.settings'
              : 'repair.schedule.open',
          )}
        </TextButton>
      )}
      <Suspense>
        {isOpen && (
          <ScheduleDialog
            app={props.app}
            present={props.present}
            tests={props.tests}
            onClose={() => setOpen(false)}
          />
        )}
      </Suspense>
    </div>
  );
}
