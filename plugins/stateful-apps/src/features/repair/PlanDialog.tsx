import { Link } from '@backstage/core-components';
import Dialog from '@material-ui/core/Dialog';
import DialogContent from '@material-ui/core/DialogContent';
import DialogTitle from '@material-ui/core/DialogTitle';
import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import {
  AppView,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { useId, useState } from 'react';
import { conflictingRepairId } from '../../api/errors';
import { errorMessage } from '../../api/saidBy';
import { RestorePreview } from '../backups/RestorePreview';
import { useBackups } from '../backups/useBackups';
import { useOpenRepair } from '../../hooks/useOpenRepair';
import { useDisplayedPlan } from './usePlan';
import { useRepairPlan } from '../../hooks/useRepairPlan';
import { useText } from '../../hooks/useText';
import { repairName } from './model/repairName';
import { visibleSentence } from '../../viewModel/visibleSentence';
import { AsyncContent } from '../../components/AsyncContent';
import { toneColor } from '../../components/useToneStyles';
import { Consent } from './Consent';
import { Expiry } from '../../components/repair/Expiry';
import { PlanActions } from '../../components/repair/PlanActions';
import { PlanDetails } from './PlanDetails';
import { ReplicasField } from '../../components/repair/ReplicasField';
import { useApproval } from './useApproval';

const useStyles = makeStyles(
  theme => ({
    // Outside of the board, whose font it has.
    paper: { fontFamily: theme.typography.fontFamily },
    title: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'baseline',
      justifyContent: 'space-between',
      gap: theme.spacing(0, 2),
      paddingBottom: theme.spacing(1),
    },
    where: { fontSize: '0.875rem', color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsPlanDialog' },
);

/** The plan of a repair, and the consent by which it begins. */
export function PlanDialog(props: {
  view: AppView;
  request: RepairRequest;
  /** Why nobody can start it from here. */
  off?: string;
  /** Asks for another plan. */
  onAsk: (request: RepairRequest) => void;
  onApproved: (run: RepairRun) => void;
  onClose: () => void;
}) {
  const { view, request, onAsk, onClose } = props;
  const { ref } = view;
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const { value: backups } = useBackups(view, request.repair === 'restore');
  const off = props.off ?? backups?.denied.restore;
  const answer = useRepairPlan(view, request);
  const read = useDisplayedPlan(request, answer.value);
  const approval = useApproval(view, request, read, props.onApproved);
  const { linkTo } = useOpenRepair(ref);
  const running = approval.error && conflictingRepairId(approval.error);
  const { plan } = read;
  const [isAsked, setIsAsked] = useState(true);
  const canBegin = plan && !plan.refusedBy && off === undefined && isAsked;
  const name = repairName(request, ref, t);
  return (
    <Dialog
      open
      fullWidth
      maxWidth="lg"
      classes={{ paper: classes.paper }}
      onClose={onClose}
      aria-labelledby={`${id}-title`}
    >
      <DialogTitle disableTypography className={classes.title}>
        <div>
          <Typography id={`${id}-title`} component="h2" variant="h5">
            {name}
          </Typography>
          <span className={classes.where}>
            {t('board.subtitle', { ...ref })}
          </span>
        </div>
        {canBegin && !approval.isExpired && <Expiry plan={plan} />}
      </DialogTitle>
      <DialogContent dividers>
        {request.repair === 'scale' && (
          <ReplicasField
            replicas={request.replicas}
            onChange={replicas => {
              setIsAsked(replicas !== undefined);
              if (replicas !== undefined) onAsk({ repair: 'scale', replicas });
            }}
          />
        )}
        {request.repair === 'restore' && (
          <RestorePreview view={view} request={request} backup={plan?.backup} />
        )}
        <AsyncContent answer={{ ...answer, value: plan }} of="repair">
          {shown => (
            <PlanDetails plan={shown} off={off} isAnother={read.isAnother}>
              {canBegin && (
                <Consent
                  id={`${id}-consent`}
                  plan={shown}
                  setName={ref.name}
                  draft={approval.draft}
                  onChange={approval.setDraft}
                  onApprove={approval.approve}
                />
              )}
            </PlanDetails>
          )}
        </AsyncContent>
        {approval.error && (
          <Alert severity="error">
            {t('repair.consent.refused', {
              message: visibleSentence(errorMessage(approval.error)),
            })}{' '}
            {running && (
              <Link to={linkTo({ id: running })}>{t('repair.run.watch')}</Link>
            )}
          </Alert>
        )}
      </DialogContent>
      <PlanActions
        label={name}
        form={canBegin ? `${id}-consent` : undefined}
        approval={approval}
        onRenew={read.renew}
        onClose={onClose}
      />
    </Dialog>
  );
}
