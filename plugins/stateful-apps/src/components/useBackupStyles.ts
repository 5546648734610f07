import { makeStyles } from '@material-ui/core/styles';
import { toneColor } from './useToneStyles';

/** Styles that the backup components share. */
export const useBackupStyles = makeStyles(
  theme => ({
    alert: { margin: theme.spacing(1, 0), overflowWrap: 'anywhere' },
    button: {
      textTransform: 'none',
      textAlign: 'left',
      '&[aria-disabled=true]': { opacity: 0.6, cursor: 'default' },
    },
    row: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(0.5, 1.5),
      margin: theme.spacing(1, 0),
    },
    text: { margin: 0, fontSize: '0.875rem', overflowWrap: 'anywhere' },
    note: {
      margin: 0,
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
      overflowWrap: 'anywhere',
    },
  }),
  { name: 'StatefulAppsBackups' },
);
