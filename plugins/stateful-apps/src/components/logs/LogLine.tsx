import { makeStyles } from '@material-ui/core/styles';
import { forwardRef } from 'react';
import { ShownLogEntry } from '../../hooks/logs/LogData';
import { useText } from '../../hooks/useText';
import { formatLogTime } from '../../viewModel/formatLogTime';
import { logNote } from '../../viewModel/logNote';
import { textAfterTime } from '../../viewModel/textAfterTime';
import { visibleText } from '../../model/text';
import { toneColor } from '../useToneStyles';

const useStyles = makeStyles(
  theme => ({
    line: { display: 'flex', gap: '1ch' },
    time: { flex: 'none', color: toneColor('quiet', theme) },
    name: { flex: 'none', minWidth: 'var(--name-width)', fontWeight: 600 },
    note: { fontStyle: 'italic', color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsLogLine' },
);

/** One entry of the logs: when, who and what. */
export const LogLine = forwardRef<
  HTMLDivElement,
  {
    entry: ShownLogEntry;
    /** Its place in the list. */
    index: number;
    color?: string;
    isContainerShown: boolean;
  }
>((props, ref) => {
  const { entry, index, color, isContainerShown } = props;
  const { time, pod, container } = entry;
  const classes = useStyles();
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
