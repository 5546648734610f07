import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import {
  RecordChanges,
  RestoreChanges,
  RestoreWarning,
} from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { SmallTable } from '../../../components/SmallTable';
import { TextButton } from '../../../components/TextButton';
import { useBackupStyles } from '../../../components/useBackupStyles';
import { useText } from '../../../hooks/useText';
import { visibleText } from '../../../model/text';

const FIRST_NAMES = 3;
const KINDS = ['added', 'changed', 'removed'] as const;

const useStyles = makeStyles(
  theme => ({
    warning: { paddingTop: 0, paddingBottom: 0 },
    title: { margin: 0, fontSize: '0.875rem', fontWeight: 600 },
    names: {
      margin: 0,
      paddingLeft: theme.spacing(2),
      fontSize: '0.8125rem',
    },
    type: { whiteSpace: 'nowrap', fontWeight: 600 },
  }),
  { name: 'StatefulAppsStateChanges' },
);

/** The consequences of a restore that need attention, the most dangerous first. */
export function RestoreWarnings({ warnings }: { warnings: RestoreWarning[] }) {
  const classes = useStyles();
  const shared = useBackupStyles();
  const t = useText();
  return (
    <>
      {warnings.map(({ code, message, count, names }) => (
        <Alert
          key={code}
          // Several alerts at once would talk over each other in a screen reader.
          role="note"
          severity={code === 'vault' ? 'error' : 'warning'}
          className={`${shared.alert} ${classes.warning}`}
        >
          <AlertTitle className={classes.title}>
            {t(`backups.warning.${code}`, { total: count.toLocaleString() })}
          </AlertTitle>
          {message}
          <Names names={names} count={count} />
        </Alert>
      ))}
    </>
  );
}

/** The records besides keys that a restore adds, changes and removes. */
export function RecordTable({ changes }: { changes: RestoreChanges }) {
  const { records } = changes;
  const classes = useStyles();
  const t = useText();
  const cellsOf = ({ title, totals, items = [] }: RecordChanges) => [
    <span key="type" className={classes.type}>
      {title}
    </span>,
    ...KINDS.map(kind => {
      const names = items.filter(it => it.change === kind).map(it => it.name);
      return names.length > 0 ? (
        <Names key={kind} names={names} count={totals[kind]} />
      ) : (
        totals[kind].toLocaleString()
      );
    }),
  ];
  if (records.length === 0) return null;
  return (
    <SmallTable
      label={t('backups.records.label')}
      columns={[
        t('backups.records.label'),
        ...KINDS.map(kind => t(`backups.records.${kind}`)),
      ]}
      rows={records.map(it => ({ key: it.type, cells: cellsOf(it) }))}
    />
  );
}

/** The first names, and the others on request. `count` includes records without a listed name. */
function Names({ names = [], count }: { names?: string[]; count: number }) {
  const classes = useStyles();
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  if (names.length === 0) return null;
  const shown = isOpen ? names : names.slice(0, FIRST_NAMES);
  const left = (count - shown.length).toLocaleString();
  const canOpen = shown.length < names.length;
  return (
    <>
      <ul className={classes.names}>
        {shown.map((name, at) => (
          <li key={at}>{visibleText(name || '/')}</li>
        ))}
        {!canOpen && count > shown.length && (
          <li>{t('backups.records.unlisted', { left })}</li>
        )}
      </ul>
      {canOpen && (
        <TextButton onClick={() => setOpen(true)}>
          {t('backups.records.more', { left })}
        </TextButton>
      )}
    </>
  );
}
