import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { useOpenRepair } from '../../hooks/useOpenRepair';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../viewModel/formatTime';
import { repairName } from '../../features/repair/model/repairName';
import { visibleText } from '../../model/text';
import { ToneIcon } from '../ToneIcon';
import { useToneStyles } from '../useToneStyles';

const useStyles = makeStyles(
  theme => ({
    root: {
      display: 'flex',
      gap: theme.spacing(1),
      padding: theme.spacing(1.25, 2),
      borderBottom: `1px solid ${theme.palette.divider}`,
      fontSize: '0.9375rem',
      overflowWrap: 'anywhere',
    },
    icon: { fontSize: '1.25rem', flex: 'none' },
  }),
  { name: 'StatefulAppsRunningRepair' },
);

/** That a repair runs, since when and by whom, and the way to it. */
export function RunningRepair({ run }: { run: RepairRun }) {
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const { linkTo } = useOpenRepair(run.ref);
  return (
    <div className={classes.root} role="status">
      <ToneIcon tone="busy" className={`${classes.icon} ${tones.busy}`} />
      <span>
        {t('repair.run.running', {
          what: repairName(run.request, run.ref, t),
          time: formatTime(run.approvedAt),
          user: visibleText(run.approvedBy),
        })}{' '}
        <Link to={linkTo({ id: run.id })}>{t('repair.run.watch')}</Link>
      </span>
    </div>
  );
}
