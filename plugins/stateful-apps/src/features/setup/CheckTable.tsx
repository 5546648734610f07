import Paper from '@material-ui/core/Paper';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import { SetupCheck } from '@stateful-apps/backstage-plugin-common';
import { useId, useState } from 'react';
import { CopyBlock } from '../../components/Copy';
import { DataTable } from '../../components/DataTable';
import { TextButton } from '../../components/TextButton';
import { ToneIcon } from '../../components/ToneIcon';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { visibleSentence, visibleText } from '../../model/text';
import { GuideLinks } from '../manual/GuideLinks';
import { SETUP_TONES } from './model';

const useStyles = makeStyles(
  theme => ({
    root: { marginTop: theme.spacing(2), overflowWrap: 'anywhere' },
    head: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'baseline',
      gap: theme.spacing(0, 2),
      padding: theme.spacing(1.5, 2),
    },
    title: { fontSize: '1rem', fontWeight: 600 },
    table: {
      tableLayout: 'fixed',
      '& thead th:nth-child(1)': { width: '8.5rem' },
      '& thead th:nth-child(2)': { width: '22%' },
    },
    status: { display: 'flex', gap: theme.spacing(0.5), fontWeight: 600 },
    icon: { fontSize: '1.25rem' },
    fix: { margin: theme.spacing(0.5, 0) },
  }),
  { name: 'StatefulAppsCheckTable' },
);

/** The checks of one cluster, or of the backend, each with its fix. */
export function CheckTable(props: { cluster?: string; checks: SetupCheck[] }) {
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const titleId = useId();
  const cluster = visibleText(props.cluster ?? '');
  const [showsPassed, setShowsPassed] = useState(false);
  const passed = props.checks.filter(it => it.status === 'passed');
  const others = props.checks.filter(it => it.status !== 'passed');
  const rows = showsPassed ? [...others, ...passed] : others;
  return (
    <Paper variant="outlined" className={classes.root}>
      <div className={classes.head}>
        {' '}
        <Typography id={titleId} component="h3" className={classes.title}>
          {cluster ? t('setup.cluster', { name: cluster }) : t('setup.backend')}
        </Typography>
        {passed.length > 0 && (
          <TextButton
            aria-expanded={showsPassed}
            aria-describedby={titleId}
            onClick={() => setShowsPassed(!showsPassed)}
          >
            {showsPassed
              ? t('setup.hidePassed')
              : t('setup.showPassed', { count: passed.length })}
          </TextButton>
        )}
      </div>
      {rows.length > 0 && (
        <DataTable
          className={classes.table}
          aria-labelledby={titleId}
          columns={(['status', 'check', 'result'] as const).map(it =>
            t(`setup.columns.${it}`),
          )}
        >
          {rows.map(({ id, title, status, message, fix, commands }) => (
            <tr key={id}>
              <td className={tones[SETUP_TONES[status]]}>
                <span className={classes.status}>
                  <ToneIcon
                    tone={SETUP_TONES[status]}
                    className={classes.icon}
                  />
                  {t(`setup.status.${status}`)}
                </span>
              </td>
              <th scope="row">{visibleText(title)}</th>
              <td>
                <GuideLinks text={visibleSentence(message)} />
                {fix && (
                  <p className={classes.fix}>
                    <strong>{t('setup.fix')}</strong>{' '}
                    <GuideLinks text={visibleText(fix)} />
                  </p>
                )}
                {commands && (
                  <CopyBlock
                    title={
                      cluster
                        ? t('setup.commands', { cluster })
                        : t('setup.commandsOfApp')
                    }
                    text={commands.join('\n')}
                    copyLabel={t('setup.copy', { check: title, cluster })}
                  />
                )}
              </td>
            </tr>
          ))}
        </DataTable>
      )}
    </Paper>
  );
}
