import { makeStyles } from '@material-ui/core/styles';
import {
  AppView,
  RepairRequest,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import { REPAIRABLE_REASONS } from '@stateful-apps/backstage-plugin-common/internal';
import { Button } from '../../components/Button';
import { useText } from '../../hooks/useText';
import { useOpenRepair } from './useOpenRepair';
import { runningRepair } from './useRepairs';

const QUORUM: RepairRequest = { repair: 'quorum' };

const useStyles = makeStyles(
  theme => ({
    root: {
      margin: theme.spacing(0.5, 1.5, 0.5, 0),
      textAlign: 'left',
    },
  }),
  { name: 'StatefulAppsRepairButton' },
);

/**
 * Opens the plan of the quorum repair. Hidden while a repair is running, or
 * while the cluster can still recover automatically.
 */
export function RepairButton(props: { view: AppView; repairs?: RepairsView }) {
  const { view, repairs } = props;
  if (view.kind !== 'consul' || runningRepair(repairs)) return null;
  const { state, reason } = view.verdict;
  if (state !== 'needs-person' || !REPAIRABLE_REASONS.includes(reason))
    return null;
  return <ReviewButton view={view} />;
}

function ReviewButton({ view }: { view: AppView }) {
  const classes = useStyles();
  const t = useText();
  const { show } = useOpenRepair(view.ref);
  return (
    <Button
      variant="contained"
      color="primary"
      className={classes.root}
      onClick={() => show({ request: QUORUM })}
    >
      {t('repair.button.refused')}
    </Button>
  );
}
