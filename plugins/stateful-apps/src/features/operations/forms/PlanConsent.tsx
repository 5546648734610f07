import { Link } from '@backstage/core-components';
import { configApiRef, useApi } from '@backstage/core-plugin-api';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  AppView,
  RepairApproval,
  RepairPlanView,
  RepairRequest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  awaitedForService,
  FormConsent,
  isRestore,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ReactNode, useEffect, useState } from 'react';
import { repairQuery } from '../../../api/repairQuery';
import { AsyncContent } from '../../../components/AsyncContent';
import { CopyButton } from '../../../components/Copy';
import { TextButton } from '../../../components/TextButton';
import { useText } from '../../../hooks/useText';
import { ConsentFields } from '../Consent';
import { PlanDetails } from '../PlanDetails';
import { Expiry } from '../PlanDialog';
import { RestorePreview } from '../restore/RestorePreview';
import { ConsentDraft, ConsentState, useConsent } from '../useApproval';
import { useDisplayedPlan, useRepairPlan } from '../usePlan';

/** The user's answer to a plan. */
export interface Answer {
  /** The field's value, for the review page. */
  label: 'given' | 'incomplete' | 'later' | 'none';
  /** A `FormConsent` as JSON. */
  secret?: string;
  /** When a given consent expires. */
  expiresAt?: string;
  /** When the backup of a restore was taken. */
  backupAt?: string;
  /** The URL of the plan on the app's page, for another approver. */
  planUrl?: string;
}

/** The tab's plan and consent, inside a template's form. */
export function PlanConsent(props: {
  view: AppView;
  request: RepairRequest;
  /** The app's status, shown if the plan is refused. */
  status: ReactNode;
  /** Why the user cannot approve. */
  off?: string;
  isOffForAll?: boolean;
  /** A consent that fills the form if the app and the plan are the same. */
  earlier?: FormConsent;
  onAnswer: (answer?: Answer) => void;
}) {
  const { view, request, onAnswer } = props;
  const t = useText();
  const query = useRepairPlan(view, request);
  const displayed = useDisplayedPlan(request, query.value);
  const { plan } = displayed;
  const consent = useConsent(view, request, displayed);
  const { earlier } = props;
  const isSameApp =
    earlier && stringifyAppRef(earlier.app) === stringifyAppRef(view.ref);
  useResetOnNewPlan(plan, consent, isSameApp ? earlier.approval : undefined);
  const off = props.off ?? plan?.missingAccess;
  const canRun = plan && (!plan.refusedBy || plan.wait) && !props.isOffForAll;
  const hasForm = canRun && off === undefined;
  const { label, secret, expiresAt }: Answer = hasForm
    ? answerOf(view, consent)
    : { label: canRun || !plan ? 'later' : 'none' };
  const backupAt = plan?.backup?.createdAt;
  const planUrl = usePlanUrl(view, request);
  useEffect(() => {
    onAnswer({ label, secret, expiresAt, backupAt, planUrl });
    return () => onAnswer(undefined);
  }, [label, secret, expiresAt, backupAt, planUrl, onAnswer]);
  if (plan?.refusedBy === 'QuorumLost' && !awaitedForService(view))
    return (
      <>
        {props.status}
        <Alert severity="info">{t('recoveryForm.noRepair')}</Alert>
      </>
    );
  return (
    <>
      {plan?.refusedBy && !plan.wait && props.status}
      {isRestore(request) && (
        <RestorePreview view={view} request={request} backup={plan?.backup} />
      )}
      <AsyncContent answer={{ ...query, value: plan }} of="repair">
        {shown => (
          <PlanDetails
            plan={shown}
            off={off}
            isHarmless={false}
            isAnother={displayed.isAnother}
            approval={hasForm && !shown.refusedBy ? consent : undefined}
            confirmation={
              shown.guards.some(it => it.hosts?.length) && (
                <Alert severity="info">
                  {t('recoveryForm.confirmHosts')}{' '}
                  <Link to={planUrl} target="_blank" underline="always">
                    {t('recoveryForm.planLink')}
                  </Link>
                </Alert>
              )
            }
          >
            {hasForm && (
              <ConsentFields
                plan={shown}
                setName={consent.asks === 'name' ? view.ref.name : undefined}
                draft={consent.draft}
                onChange={consent.setDraft}
              />
            )}
            <Typography variant="body2" role="status">
              {hasForm &&
                (consent.isExpired
                  ? t('repair.expired')
                  : consent.missing)}{' '}
              {(label === 'given' || label === 'later') &&
                t(`recoveryForm.approval.${label}`)}
            </Typography>
            {label === 'later' && (
              <Typography variant="body2">
                {t('recoveryForm.passOn')}{' '}
                <Link to={planUrl} target="_blank" underline="always">
                  {t('recoveryForm.planLink')}
                </Link>
                <CopyButton text={planUrl} label={t('recoveryForm.copyLink')} />
              </Typography>
            )}
            {hasForm && !consent.isExpired && !shown.wait && (
              <Expiry plan={shown} />
            )}
            {hasForm && consent.isExpired && (
              <TextButton onClick={displayed.renew}>
                {t('repair.renew')}
              </TextButton>
            )}
            {canRun && (
              <Typography variant="body2">
                {t('recoveryForm.cancel')}
              </Typography>
            )}
          </PlanDetails>
        )}
      </AsyncContent>
    </>
  );
}

function usePlanUrl({ ref }: AppView, request: RepairRequest): string {
  const base = useApi(configApiRef).getOptionalString('app.baseUrl') ?? '';
  return `${base.replace(/\/$/, '')}${appLink(ref, undefined, repairQuery(request))}`;
}

function answerOf({ ref }: AppView, { given, draft }: ConsentState): Answer {
  if (given) {
    const consent: FormConsent = { app: ref, approval: given };
    return {
      label: 'given',
      secret: JSON.stringify(consent),
      expiresAt: given.expiresAt,
    };
  }
  return {
    label:
      draft.name || draft.reason || draft.acceptsLossOf
        ? 'incomplete'
        : 'later',
  };
}

function draftOf(approval: RepairApproval): ConsentDraft {
  const { planId, name, reason, acceptsRisks = [] } = approval;
  return {
    name,
    reason,
    ...(approval.acceptsLoss && { acceptsLossOf: planId }),
    ...(approval.acceptsStaleSurvivor && { acceptsStaleOf: planId }),
    ...(approval.acceptsForeignBackup && { acceptsForeignOf: planId }),
    acceptsRiskOf: Object.fromEntries(acceptsRisks.map(it => [it, planId])),
  };
}

/**
 * A form has no start button beside its plan, so each new plan requires new
 * input: the box for its loss, or else the name and the reason.
 */
function useResetOnNewPlan(
  plan: RepairPlanView | undefined,
  { draft, setDraft }: ConsentState,
  earlier?: RepairApproval,
): void {
  const [planId, setPlanId] = useState(plan?.id);
  if (plan?.id === planId) return;
  setPlanId(plan?.id);
  if (planId === undefined && earlier && earlier.planId === plan?.id) {
    setDraft(draftOf(earlier));
    return;
  }
  const { name, reason } = draft;
  setDraft(
    plan?.loss || plan?.refusedBy ? { name, reason } : { name: '', reason: '' },
  );
}
