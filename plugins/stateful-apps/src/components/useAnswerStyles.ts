import { makeStyles } from '@material-ui/core/styles';
import { toneColor } from './useToneStyles';

/** The look of the two answers at the top of the tab: a state, a sentence and a quiet line. */
export const useAnswerStyles = makeStyles(
  theme => ({
    answer: {
      display: 'flex',
      gap: theme.spacing(1.25),
      minWidth: 0,
      padding: theme.spacing(1.25, 2),
    },
    icon: { fontSize: '1.5rem', flex: 'none', marginTop: 2 },
    text: { color: theme.palette.text.primary, minWidth: 0, flex: 1 },
    top: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(0, 1.5),
      minHeight: 28,
    },
    word: { fontSize: '1.125rem', fontWeight: 700 },
    sentence: {
      margin: 0,
      fontSize: '0.9375rem',
      lineHeight: 1.45,
      overflowWrap: 'anywhere',
    },
    line: {
      position: 'relative',
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(0, 0.5),
      minHeight: 24,
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
      overflowWrap: 'anywhere',
    },
  }),
  { name: 'StatefulAppsAnswer' },
);
