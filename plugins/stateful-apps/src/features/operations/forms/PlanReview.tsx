import { useTemplateSecrets } from '@backstage/plugin-scaffolder-react';
import Alert from '@material-ui/lab/Alert';
import { AppView, RepairRequest } from '@stateful-apps/backstage-plugin-common';
import {
  backupToRestore,
  CONSENT_SECRET,
  FormConsent,
  isRootPrefix,
  neededRecovery,
  restoreRequest,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ReactNode, useEffect, useMemo, useState } from 'react';
import { TargetCluster } from '../../../components/ClusterHint';
import { useBackups } from '../../../hooks/useBackups';
import { useText } from '../../../hooks/useText';
import { formatTime } from '../../../model/format';
import { Translate } from '../../../translations/Translate';
import { OpenManual } from '../../manual/ReasonLink';
import { ChosenApp, readApp } from '../../scaffolder/ChosenApp';
import { readPath } from '../../scaffolder/readPath';
import { useRepairs } from '../useRepairs';
import { PlanReviewProps } from './definitions';
import { Answer, PlanConsent } from './PlanConsent';

/**
 * Shows the plan of a quorum repair or a restore, and keeps the user's consent
 * in the task's secrets. It starts nothing.
 */
export function PlanReview(props: PlanReviewProps) {
  const { formContext, formData, onChange, uiSchema } = props;
  const {
    operation = 'quorum',
    appField = 'app',
    backupField = 'backup',
    prefixField = 'prefix',
    sentence,
  } = uiSchema['ui:options'] ?? {};
  const t = useText();
  const read = (path: string) => readPath(formContext?.formData, path);
  const app = readApp(read(appField));
  const [answer, setAnswer] = useState<Answer>();
  const { label = 'later', secret = '' } = answer ?? {};
  const value = sentence ? describeAnswer(answer ?? { label }, t) : label;
  const { secrets, setSecrets } = useTemplateSecrets();
  // The consent from before the user left this step.
  const [earlier] = useState((): FormConsent | undefined =>
    secrets[CONSENT_SECRET] ? JSON.parse(secrets[CONSENT_SECRET]) : undefined,
  );
  // This blanks that consent until the plan is shown again. It has no cleanup, because the review page unmounts the field.
  useEffect(
    () => setSecrets({ [CONSENT_SECRET]: secret }),
    [secret, setSecrets],
  );
  useEffect(() => {
    if (formData !== value) onChange(value);
  }, [formData, value, onChange]);
  if (!app) return <Alert severity="info">{t('create.app.choose')}</Alert>;
  return (
    <TargetCluster.Provider value={app.cluster}>
      <ChosenApp app={app} operation={operation}>
        {(view, status) => (
          <RequestedPlan
            view={view}
            status={status}
            isRestore={operation === 'restore'}
            backup={String(read(backupField) ?? '').trim()}
            prefix={String(read(prefixField) ?? '')}
            earlier={earlier}
            onAnswer={setAnswer}
          />
        )}
      </ChosenApp>
      <OpenManual />
    </TargetCluster.Provider>
  );
}

/** The review page is Backstage's, and does not update. So this sentence must stay true after the plan has expired. */
function describeAnswer(
  { label, expiresAt = '', backupAt, planUrl }: Answer,
  t: Translate,
): string {
  // The field's validation keeps this value from reaching the review.
  if (label === 'incomplete') return label;
  const approval =
    label === 'given'
      ? t('recoveryForm.review.given', { time: formatTime(expiresAt) })
      : t(`recoveryForm.review.${label}`);
  return [
    approval,
    backupAt && t('recoveryForm.review.backup', { time: formatTime(backupAt) }),
    label === 'later' && planUrl && `${t('recoveryForm.passOn')} ${planUrl}`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** The plan of the request that the action will make, or why there is none. */
function RequestedPlan(props: {
  view: AppView;
  /** The app's status, which the page before has shown. A plan makes it redundant. */
  status: ReactNode;
  isRestore: boolean;
  backup: string;
  prefix: string;
  earlier?: FormConsent;
  onAnswer: (answer?: Answer) => void;
}) {
  const { view, status, isRestore, prefix, onAnswer } = props;
  const t = useText();
  const { value: repairs } = useRepairs(view);
  const { value: backups } = useBackups(view, isRestore);
  const backup = props.backup || (backups && backupToRestore(backups).id);
  const request = useMemo((): RepairRequest | undefined => {
    if (!isRestore) return { repair: 'quorum' };
    return backup && !isRootPrefix(prefix)
      ? restoreRequest(backup, { prefix })
      : undefined;
  }, [isRestore, backup, prefix]);
  const isRunning = view.operation?.state === 'running';
  const needsRestore = !isRestore && neededRecovery(view) === 'restore';
  const hasNoPlan = isRunning || needsRestore || !request;
  useEffect(() => {
    if (hasNoPlan) onAnswer({ label: 'none' });
  }, [hasNoPlan, onAnswer]);
  if (hasNoPlan)
    return (
      <>
        {status}
        {(isRunning || !needsRestore) && (
          <Alert severity="info">
            {t(isRunning ? 'recoveryForm.running' : 'recoveryForm.noRequest')}
          </Alert>
        )}
      </>
    );
  return (
    <PlanConsent
      status={status}
      key={JSON.stringify([view.ref, request])}
      view={view}
      request={request}
      off={repairs?.off ?? backups?.denied.restore}
      isOffForAll={repairs?.isOffForAll}
      earlier={props.earlier}
      onAnswer={onAnswer}
    />
  );
}
