import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import { visibleText } from '../model/text';
import { CopyButton } from './CopyButton';
import { toneColor } from './useToneStyles';

const useStyles = makeStyles(
  theme => ({
    head: {
      display: 'flex',
      alignItems: 'center',
      gap: theme.spacing(0.5),
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
    },
    // It wraps: a region that scrolls by itself could not be scrolled by keyboard.
    text: {
      margin: theme.spacing(0, 0, 1),
      padding: theme.spacing(1),
      fontSize: '0.8125rem',
      lineHeight: 1.5,
      whiteSpace: 'pre-wrap',
      overflowWrap: 'anywhere',
      backgroundColor: theme.palette.background.default,
      border: `1px solid ${theme.palette.divider}`,
      borderRadius: theme.shape.borderRadius,
    },
  }),
  { name: 'StatefulAppsCopyBlock' },
);

/** Text of several lines, to be copied as it is. */
export function CopyBlock(props: {
  title: string;
  text: string;
  copyLabel: string;
}) {
  const { title, text, copyLabel } = props;
  const classes = useStyles();
  return (
    <>
      <Typography component="div" className={classes.head}>
        {title}
        <CopyButton text={text} label={copyLabel} />
      </Typography>
      <pre className={classes.text}>
        <code>{text.trimEnd().split('\n').map(visibleText).join('\n')}</code>
      </pre>
    </>
  );
}
