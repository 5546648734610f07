import { makeStyles } from '@material-ui/core/styles';
import {
  BackupsView,
  BackupView,
  Rehearsal,
} from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { SmallTable } from '../../components/SmallTable';
import { TextButton } from '../../components/TextButton';
import { ToneIcon } from '../../components/ToneIcon';
import { useBackupStyles } from '../../components/useBackupStyles';
import { UserLink } from '../../components/UserLink';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { Tone } from '../../model/appearance';
import { cautionsOf, mayCompare } from '../../model/backups';
import { formatBytes, formatTime } from '../../model/format';
import { visibleSentence, visibleText } from '../../model/text';
import { BackupActions } from './useBackupActions';

const FIRST_ROWS = 5;
const OPERATIONS = ['compare', 'restore', 'download', 'rehearse'] as const;
const REHEARSAL_TONES = {
  running: 'busy',
  passed: 'good',
  failed: 'bad',
  none: 'warn',
} as const;

const useStyles = makeStyles(
  theme => ({
    nowrap: { whiteSpace: 'nowrap' },
    // On a narrow screen the ID wraps, so that the actions stay in view.
    id: {
      minWidth: 128,
      '@media (max-width: 1439px)': { whiteSpace: 'normal' },
    },
    state: {
      display: 'flex',
      alignItems: 'center',
      gap: 4,
      whiteSpace: 'nowrap',
    },
    icon: { fontSize: '1rem' },
    detail: { minWidth: 136, maxWidth: 280 },
    actions: {
      display: 'flex',
      flexWrap: 'wrap',
      columnGap: theme.spacing(1),
      margin: theme.spacing(-0.75, 0),
      whiteSpace: 'nowrap',
    },
    notes: { marginTop: theme.spacing(1) },
  }),
  { name: 'StatefulAppsBackupTable' },
);

/** The stored backups, newest first, with the operations that the user may perform. */
export function BackupTable(props: {
  backups: BackupsView;
  actions: BackupActions;
  onCompare: (backup: BackupView) => void;
  onRestore: (backup: BackupView) => void;
}) {
  const { items, denied } = props.backups;
  const classes = useStyles();
  const shared = useBackupStyles();
  const t = useText();
  const tones = useToneStyles();
  const [showsAll, setShowsAll] = useState(false);
  const handlers = {
    compare: props.onCompare,
    restore: props.onRestore,
    download: props.actions.download,
    rehearse: props.actions.rehearse,
  };
  const allowed = OPERATIONS.filter(operation =>
    operation === 'compare'
      ? mayCompare(props.backups)
      : denied[operation] === undefined,
  );
  const row = (backup: BackupView) => {
    const time = formatTime(backup.createdAt);
    return [
      <div key="time" className={classes.nowrap}>
        {time}
        <div className={`${shared.note} ${classes.id}`}>
          {visibleText(backup.id)}
        </div>
      </div>,
      <Origin
        key="origin"
        backup={backup}
        cautions={cautionsOf(backup, items, t)}
      />,
      <span key="size" className={classes.nowrap}>
        {formatBytes(backup.snapshot.bytes)}
      </span>,
      <div key="keys" className={classes.nowrap}>
        {backup.counts?.keys?.toLocaleString() ?? t('backups.table.unknown')}
        {backup.beforeDrop && (
          <div className={tones.warn}>
            {t('backups.table.drop', {
              keys: backup.beforeDrop.keys.toLocaleString(),
            })}
          </div>
        )}
      </div>,
      <State key="verified" tone="good" word={t('backups.table.verified')} />,
      <Rehearsed key="rehearsed" rehearsal={backup.rehearsal} />,
      <div key="actions" className={classes.actions}>
        {allowed.map(operation => {
          const action = t(`backups.action.${operation}`);
          return (
            <TextButton
              key={operation}
              aria-label={t('backups.action.label', { action, time })}
              onClick={() => handlers[operation](backup)}
            >
              {action}
            </TextButton>
          );
        })}
      </div>,
    ];
  };
  return (
    <>
      <SmallTable
        label={t('backups.table.label')}
        columns={[
          t('backups.table.taken'),
          t('backups.table.trigger'),
          t('backups.table.size'),
          t('backups.table.keys'),
          t('backups.table.verified'),
          t('backups.table.rehearsed'),
          t('backups.table.actions'),
        ]}
        rows={(showsAll ? items : items.slice(0, FIRST_ROWS)).map(backup => ({
          key: backup.id,
          cells: row(backup),
        }))}
      />
      {items.length > FIRST_ROWS && (
        <TextButton onClick={() => setShowsAll(!showsAll)}>
          {showsAll
            ? t('backups.table.showFewer')
            : t('backups.table.showAll', { total: String(items.length) })}
        </TextButton>
      )}
      <div className={classes.notes}>
        <p className={shared.note}>{t('backups.table.explanation')}</p>
        {allowed.includes('download') && (
          <p className={shared.note}>{t('backups.table.downloadWarning')}</p>
        )}
      </div>
    </>
  );
}

function Origin(props: { backup: BackupView; cautions: string[] }) {
  const { backup, cautions } = props;
  const classes = useStyles();
  const shared = useBackupStyles();
  const tones = useToneStyles();
  const t = useText();
  return (
    <div className={classes.detail}>
      {backup.uploadedAt
        ? t('backups.table.uploadedAt', { time: formatTime(backup.uploadedAt) })
        : t(`backups.trigger.${backup.trigger}`)}
      {backup.createdBy && (
        <div className={shared.note}>
          <UserLink user={backup.createdBy} />
        </div>
      )}
      {cautions.map(caution => (
        <div key={caution} className={tones.warn}>
          {caution}
        </div>
      ))}
    </div>
  );
}

function Rehearsed({ rehearsal }: { rehearsal?: Rehearsal }) {
  const classes = useStyles();
  const shared = useBackupStyles();
  const t = useText();
  if (!rehearsal) {
    return <State tone="quiet" word={t('backups.rehearsal.none')} />;
  }
  const { code, startedAt, restoreMs, error, note } = rehearsal;
  const state = code && code !== 'Damaged' ? 'none' : rehearsal.state;
  const detail = error ?? note;
  const time = formatTime(startedAt);
  const when =
    restoreMs === undefined
      ? time
      : t('backups.rehearsal.took', {
          time,
          seconds: String(Math.ceil(restoreMs / 100) / 10),
        });
  return (
    <div className={classes.detail}>
      <State
        tone={REHEARSAL_TONES[state]}
        word={t(`backups.rehearsal.${state}`)}
      />
      <div className={shared.note}>
        {detail ? visibleSentence(detail) : when}
      </div>
    </div>
  );
}

function State({ tone, word }: { tone: Tone; word: string }) {
  const classes = useStyles();
  const tones = useToneStyles();
  return (
    <div className={`${classes.state} ${tones[tone]}`}>
      <ToneIcon tone={tone} className={classes.icon} />
      {word}
    </div>
  );
}
