import { useContext } from 'react';
import { ServerClock, useNow } from '../hooks/useNow';
import { useText } from '../hooks/useText';
import { formatAge, formatExactTime } from '../model/format';
import { useToneStyles } from './useToneStyles';

/** The age of a backend timestamp, kept up to date: `3 min`, or `3 min ago`. */
export function Age(props: { instant: string; ago?: boolean }) {
  const t = useText();
  const instant = Date.parse(props.instant);
  const ahead = useContext(ServerClock);
  const age = useNow(now => formatAge(now + ahead - instant, t));
  if (Number.isNaN(instant)) return null;
  return (
    <time dateTime={props.instant} title={formatExactTime(props.instant)}>
      {props.ago ? t('age.ago', { age }) : age}
    </time>
  );
}

/** For how long a status has held. A screen reader does not announce its ticks. */
export function HeldFor({ since }: { since: string }) {
  const t = useText();
  const tones = useToneStyles();
  const ahead = useContext(ServerClock);
  const age = useNow(now => formatAge(now + ahead - Date.parse(since), t));
  return (
    <time
      dateTime={since}
      title={formatExactTime(since)}
      aria-live="off"
      className={tones.quiet}
    >
      {t('state.heldFor', { age })}
    </time>
  );
}
