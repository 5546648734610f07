import { makeStyles } from '@material-ui/core/styles';
import { useVirtualizer } from '@tanstack/react-virtual';
import classNames from 'classnames';
import { CSSProperties, forwardRef, useLayoutEffect, useRef } from 'react';
import { NARROW } from '../../components/DataTable';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { formatLogTime, logNote, textAfterTime } from './model';
import { ShownLogEntry } from './useLogs';

const useLogLineStyles = makeStyles(
  theme => ({
    line: { display: 'flex', gap: '0 1ch', [NARROW]: { flexWrap: 'wrap' } },
    time: { flex: 'none', color: toneColor('quiet', theme) },
    name: { flex: 'none', minWidth: 'var(--name-width)', fontWeight: 600 },
    note: { fontStyle: 'italic', color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsLogLine' },
);

/** One log entry: time, pod and text. */
const LogLine = forwardRef<
  HTMLDivElement,
  {
    entry: ShownLogEntry;
    /** The entry's position in the list. */
    index: number;
    color?: string;
    isContainerShown: boolean;
  }
>((props, ref) => {
  const { entry, index, color, isContainerShown } = props;
  const { time, pod, container } = entry;
  const classes = useLogLineStyles();
  const t = useText();
  const note = logNote(entry, t);
  return (
    <div ref={ref} data-index={index} className={classes.line}>
      <span className={classes.time}>{formatLogTime(time)}</span>
      <span className={classes.name} style={{ color }}>
        {isContainerShown ? `${pod} ${container}` : pod}
      </span>
      {note ? (
        <span className={classes.note}>{note}</span>
      ) : (
        <span>{visibleText(textAfterTime(entry))}</span>
      )}
    </div>
  );
});

LogLine.displayName = 'LogLine';

/** Estimated height of a line that has not been measured yet. */
const LINE_HEIGHT = 20;

/** A scroll position this close to the end counts as the end. */
const NEAR_PX = 30;

const useLogListStyles = makeStyles(
  theme => ({
    root: {
      height: 'max(300px, 50vh)',
      resize: 'vertical',
      padding: theme.spacing(1),
      overflow: 'auto',
      whiteSpace: 'pre',
      fontFamily: 'monospace',
      fontSize: '0.8125rem',
      lineHeight: 1.5,
      color: theme.palette.text.primary,
      backgroundColor: theme.palette.background.default,
      border: `1px solid ${theme.palette.divider}`,
    },
    wrapped: { whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' },
  }),
  { name: 'StatefulAppsLogList' },
);

/**
 * The log lines, scrolled to the end while they are followed. Only visible
 * lines are rendered.
 */
export function LogList(props: {
  label: string;
  entries: readonly ShownLogEntry[];
  colors: ReadonlyMap<string, string>;
  isWrapped: boolean;
  isFollowed: boolean;
  /** Called when the user scrolls to the end or away from it. */
  onScroll: (isAtEnd: boolean) => void;
}) {
  const { label, entries, colors, isWrapped, isFollowed, onScroll } = props;
  const classes = useLogListStyles();
  const region = useRef<HTMLDivElement>(null);
  const lastTop = useRef(0);
  const virtualizer = useVirtualizer({
    count: entries.length,
    getScrollElement: () => region.current,
    getItemKey: index => entries[index].key,
    estimateSize: () => LINE_HEIGHT,
    overscan: 20,
  });
  // Off-screen lines would keep their old heights, so measure again.
  useLayoutEffect(() => virtualizer.measure(), [virtualizer, isWrapped]);
  const items = virtualizer.getVirtualItems();
  const height = virtualizer.getTotalSize();
  useLayoutEffect(() => {
    const { current } = region;
    if (isFollowed && current) current.scrollTop = current.scrollHeight;
  }, [entries, height, isFollowed]);

  const onRegionScroll = () => {
    const { scrollTop, scrollHeight, clientHeight } = region.current!;
    const isUp = scrollTop < lastTop.current;
    lastTop.current = scrollTop;
    if (scrollHeight - scrollTop - clientHeight < NEAR_PX) onScroll(true);
    // Only scrolling up counts: growing or wrapping lines also move the end
    // away.
    else if (isUp) onScroll(false);
  };

  const containers = new Set(entries.map(({ container }) => container));
  containers.delete('');
  const isContainerShown = containers.size > 1;
  const nameWidth = entries.reduce(
    (width, { pod, container }) =>
      Math.max(
        width,
        pod.length + (isContainerShown ? container.length + 1 : 0),
      ),
    0,
  );
  return (
    // The region must be focusable for keyboard scrolling. `aria-live` is off,
    // because the log role would read out every line.
    <div
      ref={region}
      role="log"
      aria-live="off"
      aria-label={label}
      tabIndex={0}
      className={classNames(classes.root, { [classes.wrapped]: isWrapped })}
      style={{ '--name-width': `${nameWidth}ch` } as CSSProperties}
      onScroll={onRegionScroll}
    >
      <div
        style={{
          paddingTop: items.at(0)?.start,
          paddingBottom: height - (items.at(-1)?.end ?? height),
        }}
      >
        {items.map(({ key, index }) => (
          <LogLine
            key={key}
            ref={virtualizer.measureElement}
            index={index}
            entry={entries[index]}
            color={colors.get(entries[index].pod)}
            isContainerShown={isContainerShown}
          />
        ))}
      </div>
    </div>
  );
}
