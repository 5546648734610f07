import FormControlLabel from '@material-ui/core/FormControlLabel';
import Radio from '@material-ui/core/Radio';
import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';

const useStyles = makeStyles(
  theme => ({
    choice: { alignItems: 'flex-start', marginBottom: theme.spacing(1) },
    label: { paddingTop: theme.spacing(1), maxWidth: 720 },
  }),
  { name: 'StatefulAppsRadioChoice' },
);

/** A radio button with an explanation. */
export function RadioChoice(props: {
  value: string;
  label: string;
  meaning: string;
}) {
  const { value, label, meaning } = props;
  const classes = useStyles();
  return (
    <FormControlLabel
      value={value}
      className={classes.choice}
      control={<Radio color="primary" />}
      label={
        <div className={classes.label}>
          <Typography variant="body1">{label}</Typography>
          <Typography variant="body2" color="textSecondary">
            {meaning}
          </Typography>
        </div>
      }
    />
  );
}
