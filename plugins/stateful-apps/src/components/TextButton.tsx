import Button, { ButtonProps } from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';

const useStyles = makeStyles(
  { root: { marginLeft: -5, textTransform: 'none', fontWeight: 400 } },
  { name: 'StatefulAppsTextButton' },
);

/** A button styled as a link, for inline actions. */
export function TextButton(props: ButtonProps) {
  const classes = useStyles();
  return (
    <Button size="small" color="primary" className={classes.root} {...props} />
  );
}
