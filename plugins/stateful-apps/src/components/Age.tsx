import { useContext } from 'react';
import { ServerClock, useNow } from '../hooks/useNow';
import { useText } from '../hooks/useText';
import { formatAge } from '../model/format';

/** The age of a backend timestamp, kept up to date. */
export function Age(props: { instant: string }) {
  const t = useText();
  const instant = Date.parse(props.instant);
  const ahead = useContext(ServerClock);
  const age = useNow(now => formatAge(now + ahead - instant, t));
  if (Number.isNaN(instant)) return null;
  return (
    <time dateTime={props.instant} title={new Date(instant).toLocaleString()}>
      {age}
    </time>
  );
}
