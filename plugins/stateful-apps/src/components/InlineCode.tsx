import { makeStyles } from '@material-ui/core/styles';

const useStyles = makeStyles(
  { code: { overflowWrap: 'anywhere', userSelect: 'all' } },
  { name: 'StatefulAppsInlineCode' },
);

/** A sentence from the backend. One click selects a command that it has in backticks. */
export function InlineCode({ text }: { text: string }) {
  const classes = useStyles();
  return (
    <>
      {text.split(/`([^`]+)`/).map((part, at) =>
        at % 2 === 0 ? (
          part
        ) : (
          <code key={at} className={classes.code}>
            {part}
          </code>
        ),
      )}
    </>
  );
}
