import { makeStyles } from '@material-ui/core/styles';
import { BackupStatus } from '@stateful-apps/backstage-plugin-common';
import classNames from 'classnames';
import { useContext } from 'react';
import { ToneIcon } from '../../components/ToneIcon';
import { useToneStyles } from '../../components/useToneStyles';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { statusText, statusTone } from '../../model/backups';

const useStyles = makeStyles(
  {
    root: {
      display: 'flex',

      gap: 4,
      fontSize: '0.8125rem',
      textAlign: 'left',
    },
    icon: { fontSize: '1rem', flex: 'none' },
  },
  { name: 'StatefulAppsBackupAge' },
);

/** "Last backup 4 min ago", kept up to date, or that backups fail or are overdue. */
export function BackupAge({ status }: { status: BackupStatus }) {
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const ahead = useContext(ServerClock);
  const text = useNow(now => statusText(status, now + ahead, t));
  const tone = useNow(now => statusTone(status, now + ahead));
  return (
    <span className={classNames(classes.root, tones[tone])}>
      <ToneIcon tone={tone} className={classes.icon} />
      {text}
    </span>
  );
}
