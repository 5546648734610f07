import { useContext } from 'react';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { formatAge } from '../../model/format';

/**
 * A duration, which keeps counting if `to` is omitted. Times are in
 * milliseconds on the backend's clock.
 */
export function Elapsed({ from, to }: { from: number; to?: number }) {
  const t = useText();
  const ahead = useContext(ServerClock);
  const text = useNow(now =>
    t(to === undefined ? 'repair.run.total' : 'repair.run.took', {
      age: formatAge((to ?? now + ahead) - from, t),
    }),
  );
  return <>{text}</>;
}
