import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import { ReactNode, useMemo, useState } from 'react';
import { saveFile } from '../../components/saveFile';
import { useText } from '../../hooks/useText';
import { LogList } from './LogList';
import { logProblems, LogSelection, logText, selectLogEntries } from './model';
import { LogData, ShownLogEntry } from './useLogs';

/** The displayed lines of a live log that can be paused. */
export interface PausedLogs {
  entries: readonly ShownLogEntry[];
  isHeld: boolean;
  /** Whether a line arrived after the pause. */
  isNew: (entry: ShownLogEntry) => boolean;
  hold: () => void;
  follow: () => void;
  /** Scrolling up pauses the log, and scrolling to the end resumes it. */
  onScroll: (isAtEnd: boolean) => void;
}

/** Freezes the displayed lines while new lines keep arriving. */
function usePausedLogs(live: readonly ShownLogEntry[]): PausedLogs {
  const [held, setHeld] = useState<{
    entries: readonly ShownLogEntry[];
    isByScrolling: boolean;
  }>();
  const last = held?.entries.at(-1)?.time ?? '';
  return {
    entries: held?.entries ?? live,
    isHeld: held !== undefined,
    isNew: ({ time }) => held !== undefined && time > last,
    hold: () => setHeld({ entries: live, isByScrolling: false }),
    follow: () => setHeld(undefined),
    onScroll: isAtEnd => {
      if (!isAtEnd && !held) setHeld({ entries: live, isByScrolling: true });
      if (isAtEnd && held?.isByScrolling) setHeld(undefined);
    },
  };
}

const useStyles = makeStyles(
  theme => ({
    row: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(0.5, 2),
      margin: theme.spacing(0.5, 0),
    },
    button: { textTransform: 'none' },
    alert: { margin: theme.spacing(1, 0) },
  }),
  { name: 'StatefulAppsFollowedLogs' },
);

/** A live log that the user can pause. */
export function FollowedLogs(props: {
  app: string;
  data: LogData;
  selection: LogSelection;
  colors: ReadonlyMap<string, string>;
  isPrevious: boolean;
  isWrapped: boolean;
  /** Shows how current the lines are. */
  children: ReactNode;
}) {
  const { app, data, selection, colors, isPrevious, isWrapped } = props;
  const classes = useStyles();
  const t = useText();
  const held = usePausedLogs(data.entries);
  const { search, pods, topics } = selection;
  const shown = useMemo(
    () => selectLogEntries(held.entries, { search, pods, topics }),
    [held.entries, search, pods, topics],
  );
  const newLines = held.isHeld
    ? selectLogEntries(data.entries.filter(held.isNew), selection).length
    : 0;
  const problems = logProblems(data.sources, t);
  const whyEmpty = () => {
    if (held.entries.length > 0) return t('logs.noMatch');
    return t(isPrevious ? 'logs.noneBefore' : 'logs.empty');
  };
  return (
    <>
      {problems.map(problem => (
        <Alert key={problem} severity="warning" className={classes.alert}>
          {problem}
        </Alert>
      ))}
      <LogList
        label={t('logs.region', { app })}
        entries={shown}
        colors={colors}
        isWrapped={isWrapped}
        isFollowed={!held.isHeld}
        onScroll={held.onScroll}
      />
      <div className={classes.row}>
        <Button
          size="small"
          variant="outlined"
          className={classes.button}
          onClick={held.isHeld ? held.follow : held.hold}
        >
          {resumeText()}
        </Button>
        <Button
          size="small"
          variant="outlined"
          className={classes.button}
          disabled={shown.length === 0}
          onClick={() => saveFile(`${app}.log`, logText(shown, t))}
        >
          {t('logs.download')}
        </Button>
        <Typography variant="body2">
          {t('logs.count', { count: shown.length })}
        </Typography>
        <Typography variant="body2" role="status">
          {shown.length === 0
            ? whyEmpty()
            : t(held.isHeld ? 'logs.paused' : 'logs.following')}
        </Typography>
        {props.children}
      </div>
    </>
  );

  function resumeText(): string {
    if (!held.isHeld) return t('logs.pause');
    return newLines > 0
      ? t('logs.resumeWith', { count: newLines })
      : t('logs.resume');
  }
}
