import { useApi } from '@backstage/core-plugin-api';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import {
  AppRef,
  AppView,
  RecoveryResult,
} from '@stateful-apps/backstage-plugin-common';
import { hasRecovery } from '@stateful-apps/backstage-plugin-common/internal';
import { useCallback, useRef } from 'react';
import { StatefulAppsApi, statefulAppsApiRef } from '../../api';
import { AsyncContent } from '../../components/AsyncContent';
import { Section } from '../../components/Section';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { Sentence } from '../../components/Time';
import { useAppQuery } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';

const TONES = {
  passed: 'good',
  blocked: 'bad',
  'not-checked': 'unknown',
} as const;

const useStyles = makeStyles(
  theme => ({
    row: {
      display: 'flex',
      gap: theme.spacing(1),
      marginTop: theme.spacing(1.5),
      maxWidth: 860,
      overflowWrap: 'anywhere',
    },
    icon: { fontSize: '1.25rem', flex: 'none' },
    leftOut: {
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
      '& ul': { margin: 0, paddingLeft: theme.spacing(2.5) },
    },
    button: { textTransform: 'none' },
    footer: { alignItems: 'center', flexWrap: 'wrap' },
  }),
  { name: 'StatefulAppsRecoveryCheck' },
);

function Scenario({ scenario, outcome, obstacle, notChecked }: RecoveryResult) {
  const classes = useStyles();
  const color = useToneStyles()[TONES[outcome]];
  const t = useText();
  return (
    <div className={classes.row}>
      <ToneIcon tone={TONES[outcome]} className={`${classes.icon} ${color}`} />
      <div>
        <Typography variant="body2" component="h4">
          {t(`whatIf.recovery.scenario.${scenario}`)}:{' '}
          <strong className={color}>
            {t(`whatIf.recovery.outcome.${outcome}`)}
          </strong>
        </Typography>
        {obstacle && (
          <Typography variant="body2">{visibleSentence(obstacle)}</Typography>
        )}
        <div className={classes.leftOut}>
          {t('whatIf.recovery.leftOut')}
          <ul>
            {notChecked.map(it => (
              <li key={it}>{visibleSentence(it)}</li>
            ))}
          </ul>
        </div>
      </div>
    </div>
  );
}

function Results({ view }: { view: AppView }) {
  const classes = useStyles();
  const t = useText();
  // Only the button sends requests to the cluster. A reload reads the last result.
  const isRequested = useRef(false);
  const load = useCallback((api: StatefulAppsApi, app: AppRef) => {
    const method = isRequested.current ? 'checkRecovery' : 'getRecoveryCheck';
    isRequested.current = false;
    return api[method]!(app);
  }, []);
  const mark = [view.verdict.state, !view.operation, view.advice?.high].join();
  const answer = useAppQuery(view.ref, mark, load);
  const checkNow = () => {
    isRequested.current = true;
    answer.retry();
  };
  return (
    <AsyncContent answer={{ ...answer, retry: checkNow }} of="whatIf.recovery">
      {({ check, skipped }) => (
        <>
          {check?.scenarios.map(it => (
            <Scenario key={it.scenario} {...it} />
          ))}
          <div className={`${classes.row} ${classes.footer}`}>
            {!skipped && (
              <Button
                className={classes.button}
                variant="outlined"
                color="primary"
                size="small"
                disabled={answer.isLoading}
                onClick={checkNow}
              >
                {t('whatIf.recovery.run')}
              </Button>
            )}
            <Typography variant="body2" aria-live="polite">
              {check ? (
                <Sentence
                  text={t('whatIf.recovery.checkedAt', {
                    time: check.checkedAt,
                  })}
                />
              ) : (
                t('whatIf.recovery.never')
              )}{' '}
              {skipped}
            </Typography>
          </div>
        </>
      )}
    </AsyncContent>
  );
}

/** The last recovery check of an app, and a button that repeats it. */
export function RecoveryCheck({ view }: { view: AppView }) {
  const api = useApi(statefulAppsApiRef);
  const t = useText();
  if (!hasRecovery(view) || !api.getRecoveryCheck || !api.checkRecovery)
    return null;
  return (
    <Section
      title={t('whatIf.recovery.title')}
      description={t('whatIf.recovery.description')}
    >
      <Results view={view} />
    </Section>
  );
}
