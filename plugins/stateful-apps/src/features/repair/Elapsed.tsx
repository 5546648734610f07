import { useContext } from 'react';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { formatAge } from '../../model/format';

/** How long something took, or has taken so far; instants by the backend's clock, in milliseconds. */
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
