import Alert from '@material-ui/lab/Alert';
import { makeStyles } from '@material-ui/core/styles';
import { visibleText } from '../model/text';

const useStyles = makeStyles(
  theme => ({
    root: { marginBottom: theme.spacing(1), overflowWrap: 'anywhere' },
  }),
  { name: 'StatefulAppsListProblems' },
);

/** The backend's reasons why a list of apps may be incomplete. */
export function ListProblems(props: { problems: string[] | undefined }) {
  const classes = useStyles();
  return (
    <>
      {props.problems?.map(problem => (
        <Alert
          key={problem}
          severity="warning"
          variant="outlined"
          className={classes.root}
        >
          {visibleText(problem)}
        </Alert>
      ))}
    </>
  );
}
