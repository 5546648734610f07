import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { useText } from '../../hooks/useText';
import { IdentityModel } from './model/board';

const useStyles = makeStyles(
  {
    root: { display: 'flex', flexWrap: 'wrap', marginLeft: -6 },
    button: {
      minWidth: 0,
      padding: '1px 6px',
      textTransform: 'none',
      fontWeight: 400,
      fontSize: '0.8125rem',
    },
  },
  { name: 'StatefulAppsInspectButtons' },
);

/** What is shown beside the board. */
export type Inspected = 'details' | 'yaml' | 'events';

/** What can be looked at of one identity; the logs have a place of their own. */
export type Inspection = Inspected | 'logs';

const INSPECTIONS: Inspection[] = ['details', 'yaml', 'events', 'logs'];

/** Opens the details, the YAML, the events or the logs of an identity's pod. */
export function InspectButtons(props: {
  identity: IdentityModel;
  hasLogs: boolean;
  onInspect: (identity: IdentityModel, inspection: Inspection) => void;
}) {
  const { identity, onInspect } = props;
  const classes = useStyles();
  const t = useText();
  return (
    <div className={classes.root}>
      {INSPECTIONS.map(inspection => {
        if (inspection === 'logs' && !props.hasLogs) return null;
        const what = t(`board.inspect.${inspection}`);
        const needsPod = inspection === 'yaml' || inspection === 'logs';
        return (
          <Button
            key={inspection}
            size="small"
            color="primary"
            className={classes.button}
            disabled={needsPod && !identity.hasPod}
            aria-label={t('board.inspect.open', { what, pod: identity.name })}
            onClick={() => onInspect(identity, inspection)}
          >
            {what}
          </Button>
        );
      })}
    </div>
  );
}
