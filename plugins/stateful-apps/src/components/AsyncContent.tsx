import { Progress } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import { ReactNode } from 'react';
import { errorMessage } from '../api/errors';
import { Sentence } from './Time';
import { QueryResult } from '../hooks/useAppQuery';
import { useText } from '../hooks/useText';
import { visibleText } from '../model/text';
import { Button } from './Button';

const useStyles = makeStyles(
  theme => ({ alert: { margin: theme.spacing(1, 0) } }),
  { name: 'StatefulAppsAnswered' },
);

/**
 * Renders the loading state, the error or the data. If a reload fails, the last
 * data stays below the error.
 */
export function AsyncContent<TValue extends { asOf: string }>(props: {
  answer: QueryResult<TValue>;
  /** The message group that has the loading and error text. */
  of:
    | 'advice'
    | 'backups.diff'
    | 'nodes'
    | 'repair'
    | 'serverViews'
    | 'timeline'
    | 'trends'
    | 'whatIf'
    | 'whatIf.recovery';
  children: (value: TValue) => ReactNode;
}) {
  const { answer, of, children } = props;
  const { value, error, isLoading, retry } = answer;
  const classes = useStyles();
  const t = useText();
  if (!value && !error) {
    return (
      <div role="status" aria-label={t(`${of}.loading`)}>
        <Progress />
      </div>
    );
  }
  const message = error ? visibleText(errorMessage(error)) : '';
  return (
    <>
      {error && (
        <Alert
          className={classes.alert}
          severity={value ? 'warning' : 'error'}
          action={
            <Button
              color="inherit"
              size="small"
              disabled={isLoading}
              onClick={retry}
            >
              {t('failed.retry')}
            </Button>
          }
        >
          {value ? (
            <Sentence text={t(`${of}.stale`, { message, time: value.asOf })} />
          ) : (
            t(`${of}.failed`, { message })
          )}
        </Alert>
      )}
      {value && children(value)}
    </>
  );
}
