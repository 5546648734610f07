import { useContext } from 'react';
import { Time } from '../../components/Time';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';

/** When a schedule runs next. */
export function NextRun({
  nextAt = '',
  isRunning,
}: {
  nextAt?: string;
  isRunning?: boolean;
}) {
  const t = useText();
  const ahead = useContext(ServerClock);
  const isDue = useNow(now => Date.parse(nextAt) <= now + ahead);
  if (!nextAt && !isRunning) return null;
  return (
    <div>
      {t('protection.schedule.next')}{' '}
      {isRunning || isDue ? (
        t(`protection.schedule.${isRunning ? 'running' : 'due'}`)
      ) : (
        <Time instant={nextAt} />
      )}
    </div>
  );
}
