import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import { UnknownFilter } from '../../features/fleet/useFleetFilters';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';

const useStyles = makeStyles(
  theme => ({ root: { marginBottom: theme.spacing(1) } }),
  { name: 'StatefulAppsUnknownFilters' },
);

/** What the address filters by and nobody knows, and the way to be rid of it. */
export function UnknownFilters(props: {
  filters: UnknownFilter[];
  onClear: () => void;
}) {
  const classes = useStyles();
  const t = useText();
  const named = props.filters.map(({ name, value }) => `${name}=${value}`);
  return (
    <Alert
      severity="info"
      variant="outlined"
      className={classes.root}
      action={
        <Button size="small" color="inherit" onClick={props.onClear}>
          {t('fleet.clearUnknown')}
        </Button>
      }
    >
      {t('fleet.unknownFilters', { filters: visibleText(named.join(', ')) })}
    </Alert>
  );
}
