import { Link } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import Dialog from '@material-ui/core/Dialog';
import DialogContent from '@material-ui/core/DialogContent';
import DialogTitle from '@material-ui/core/DialogTitle';
import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  AppOptions,
  AppView,
  RepairPlan,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  isRestore,
  operationOf,
  takes,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useContext, useId, useState } from 'react';
import useAsync from 'react-use/esm/useAsync';
import { statefulAppsApiRef } from '../../api';
import { conflictingRepairId, errorMessage } from '../../api/errors';
import { AsyncContent } from '../../components/AsyncContent';
import { TargetCluster } from '../../components/ClusterHint';
import { toneColor } from '../../components/useToneStyles';
import { useBackups } from '../../hooks/useBackups';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { formatCountdown } from '../../model/format';
import { visibleSentence } from '../../model/text';
import { MAX_REPLICAS } from '../forecast/model';
import { ImageForm, SettingsForm, SnapshotForm } from './ChangeForms';
import { Consent, PlanActions } from './Consent';
import { HostsForm } from './HostsForm';
import { repairName } from './model/repairName';
import { withFieldLabels } from './model/settings';
import { PlanDetails } from './PlanDetails';
import { RestorePreview } from './restore/RestorePreview';
import { SizeForm } from './SizeForm';
import { useApproval } from './useApproval';
import { useOpenRepair } from './useOpenRepair';
import { useDisplayedPlan, useRepairPlan } from './usePlan';

const useReplicasFieldStyles = makeStyles(
  theme => ({ root: { marginBottom: theme.spacing(2) } }),
  { name: 'StatefulAppsReplicasField' },
);

/** The target replica count. Reports `undefined` for invalid input. */
function ReplicasField(props: {
  replicas: number;
  onChange: (replicas: number | undefined) => void;
}) {
  const classes = useReplicasFieldStyles();
  const t = useText();
  const id = useId();
  const [text, setText] = useState(String(props.replicas));
  const isSize = (value: string) =>
    /^\d+$/.test(value) && Number(value) <= MAX_REPLICAS;
  return (
    <TextField
      id={id}
      type="number"
      margin="dense"
      className={classes.root}
      variant="outlined"
      label={t('repair.replicas')}
      value={text}
      error={!isSize(text)}
      helperText={t('repair.replicasHelp', { most: String(MAX_REPLICAS) })}
      inputProps={{ min: 0, max: MAX_REPLICAS }}
      onChange={({ target: { value } }) => {
        setText(value);
        props.onChange(isSize(value) ? Number(value) : undefined);
      }}
    />
  );
}

const useExpiryStyles = makeStyles(
  theme => ({
    root: {
      fontSize: '0.8125rem',
      fontVariantNumeric: 'tabular-nums',
      color: toneColor('quiet', theme),
    },
  }),
  { name: 'StatefulAppsExpiry' },
);

/** A countdown until the plan expires. */
export function Expiry(props: {
  plan: Pick<RepairPlan, 'madeAt' | 'expiresAt'>;
}) {
  const { madeAt, expiresAt } = props.plan;
  const classes = useExpiryStyles();
  const t = useText();
  const ahead = useContext(ServerClock);
  const left = useNow(now => {
    // The clock offset is approximate, so never assume a time before the plan
    // was made.
    const backendNow = Math.max(now + ahead, Date.parse(madeAt));
    return formatCountdown(Date.parse(expiresAt) - backendNow);
  });
  return (
    <span role="timer" className={classes.root}>
      {t('repair.expires', { left })}
    </span>
  );
}

const usePlanDialogStyles = makeStyles(
  theme => ({
    // The dialog renders outside the board, so it does not inherit the font.
    paper: {
      fontFamily: theme.typography.fontFamily,
      [theme.breakpoints.down('xs')]: {
        margin: theme.spacing(1),
        width: '100%',
        maxHeight: `calc(100% - ${theme.spacing(2)}px)`,
      },
    },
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

/** A form opens with the app's current value, whose refusal is not the user's mistake. */
function isCurrentValue(view: AppView, request: RepairRequest): boolean {
  if ('replicas' in request) return request.replicas === view.set.replicas;
  return (
    'image' in request &&
    view.identities.every(({ pod }) => pod?.image === request.image)
  );
}

/** The form for the parameter of a request, if it has one that the URL holds. */
function ParameterForm(props: {
  request: RepairRequest;
  onEdit: (isValid: boolean) => void;
  onAsk: (request: RepairRequest) => void;
}) {
  const { request, onEdit, onAsk } = props;
  return (
    <>
      {'replicas' in request && (
        <ReplicasField
          replicas={request.replicas}
          onChange={replicas => {
            onEdit(replicas !== undefined);
            if (replicas !== undefined) onAsk({ ...request, replicas });
          }}
        />
      )}
      {'size' in request && (
        <SizeForm request={request} onEdit={onEdit} onAsk={onAsk} />
      )}
      {takes(request, 'name') && (
        <SnapshotForm request={request} onEdit={onEdit} onAsk={onAsk} />
      )}
      {'image' in request && (
        <ImageForm image={request.image} onEdit={onEdit} onAsk={onAsk} />
      )}
    </>
  );
}

/** Only a plan without changes has the current settings, and a link can open one with changes. */
function useCurrentSettings(
  { ref }: AppView,
  plan: RepairPlan | undefined,
): AppOptions | undefined {
  const [current, setCurrent] = useState<AppOptions>();
  const api = useApi(statefulAppsApiRef);
  const lacksSettings = !current && plan?.changes !== undefined;
  const { value: unchanged } = useAsync(
    async () =>
      lacksSettings
        ? api.getRepairPlan(ref, { repair: 'update', settings: {} })
        : undefined,
    [lacksSettings],
  );
  const settings = plan?.settings ?? unchanged?.settings;
  if (!current && settings) setCurrent(settings);
  return current;
}

function ApprovalError({ view, error }: { view: AppView; error: Error }) {
  const t = useText();
  const { linkTo } = useOpenRepair(view.ref);
  const running = conflictingRepairId(error);
  return (
    <Alert severity="error">
      {t('repair.consent.refused', {
        message: visibleSentence(errorMessage(error)),
      })}{' '}
      {running && (
        <Link to={linkTo({ id: running })}>{t('repair.run.watch')}</Link>
      )}
    </Alert>
  );
}

/** A repair's plan and its approval form. */
export function PlanDialog(props: {
  view: AppView;
  request: RepairRequest;
  /** Why the repair cannot be started from Backstage. */
  off?: string;
  /** Requests another plan. */
  onAsk: (request: RepairRequest) => void;
  onApproved: (run: RepairRun) => void;
  onClose: () => void;
}) {
  const { view, onAsk, onClose } = props;
  // Edited settings can be too large for the URL, which holds all other requests.
  const [update, setUpdate] = useState<RepairRequest>();
  const request = ('settings' in props.request && update) || props.request;
  const { ref } = view;
  const classes = usePlanDialogStyles();
  const t = useText();
  const id = useId();
  const { value: backups } = useBackups(view, isRestore(request));
  const answer = useRepairPlan(view, request);
  const off =
    props.off ?? backups?.denied.restore ?? answer.value?.missingAccess;
  const displayed = useDisplayedPlan(request, answer.value);
  const approval = useApproval(view, request, displayed, props.onApproved);
  const { plan } = displayed;
  const current = useCurrentSettings(
    view,
    'settings' in request ? plan : undefined,
  );
  const isUnedited =
    'settings' in request
      ? // Without edits, there is a plan only if a paused rollout can be finished.
        current &&
        !update &&
        Object.keys(request.settings).length === 0 &&
        plan?.refusedBy === 'Applies'
      : plan?.refusedBy === 'Applies' && isCurrentValue(view, request);
  const [isInputValid, setInputValid] = useState(true);
  const hasForm =
    plan &&
    (!plan.refusedBy || plan.wait) &&
    off === undefined &&
    isInputValid &&
    !isUnedited;
  const canStart = hasForm && !plan.refusedBy;
  const what = repairName(request, ref, t, view.snapshots?.items);
  const name = useContext(TargetCluster)
    ? t('repair.onCluster', { what, ...ref })
    : what;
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
        {canStart && !approval.isExpired && <Expiry plan={plan} />}
      </DialogTitle>
      <DialogContent dividers>
        <ParameterForm request={request} onEdit={setInputValid} onAsk={onAsk} />
        {'settings' in request && current && (
          <SettingsForm
            requested={request.settings}
            current={current}
            onEdit={setInputValid}
            onAsk={setUpdate}
          />
        )}
        {isRestore(request) && (
          <RestorePreview view={view} request={request} backup={plan?.backup} />
        )}
        <AsyncContent answer={{ ...answer, value: plan }} of="repair">
          {shown =>
            isUnedited || !isInputValid ? (
              <Alert severity="info">{t('repair.settings.prompt')}</Alert>
            ) : (
              <PlanDetails
                plan={current ? withFieldLabels(shown, t) : shown}
                off={off}
                isHarmless={approval.asks === 'none'}
                isOutage={'replicas' in request && request.replicas === 0}
                minorLoss={
                  operationOf(request).losesOnlyCopy
                    ? t('repair.onlyCopyLost')
                    : undefined
                }
                isAnother={displayed.isAnother}
                approval={canStart ? approval : undefined}
                confirmation={
                  <HostsForm
                    app={ref}
                    request={request}
                    plan={shown}
                    onConfirmed={answer.refresh}
                  />
                }
              >
                {hasForm && (
                  <Consent
                    id={`${id}-consent`}
                    plan={shown}
                    setName={approval.asks === 'name' ? ref.name : undefined}
                    scrollsIntoView={'settings' in request}
                    draft={approval.draft}
                    onChange={approval.setDraft}
                    onApprove={approval.approve}
                  />
                )}
              </PlanDetails>
            )
          }
        </AsyncContent>
      </DialogContent>
      {approval.unknown ? (
        <Alert severity="warning">{approval.unknown}</Alert>
      ) : (
        approval.error && <ApprovalError view={view} error={approval.error} />
      )}
      <PlanActions
        label={name}
        form={hasForm ? `${id}-consent` : undefined}
        approval={approval}
        onRenew={displayed.renew}
        onClose={onClose}
      />
    </Dialog>
  );
}
