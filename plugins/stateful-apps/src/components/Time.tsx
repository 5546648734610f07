import { useNow } from '../hooks/useNow';
import { formatExactTime, formatTime } from '../model/format';
import { exactTimesIn, visibleSentence } from '../model/text';

/** A timestamp as people say it, with the exact time on hover. "Today" ends at midnight. */
export function Time(props: { instant: string; seconds?: boolean }) {
  const { instant, seconds } = props;
  useNow(now => new Date(now).getDate());
  return (
    <time dateTime={instant} title={formatExactTime(instant)}>
      {formatTime(instant, { seconds })}
    </time>
  );
}

/**
 * A sentence whose ISO timestamps read like {@link Time}. It takes the backend's
 * sentences, and messages that were given a timestamp as a value.
 */
export function Sentence({ text }: { text: string }) {
  useNow(now => new Date(now).getDate());
  return <span title={exactTimesIn(text)}>{visibleSentence(text)}</span>;
}
