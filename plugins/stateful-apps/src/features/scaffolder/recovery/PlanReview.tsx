import { useTemplateSecrets } from '@backstage/plugin-scaffolder-react';
import Alert from '@material-ui/lab/Alert';
import { AppView, RepairRequest } from '@stateful-apps/backstage-plugin-common';
import {
  backupToRestore,
  CONSENT_SECRET,
  isRootPrefix,
  neededRecovery,
  restoreRequest,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useEffect, useMemo, useState } from 'react';
import { TargetCluster } from '../../../components/ClusterHint';
import { useText } from '../../../hooks/useText';
import { useBackups } from '../../backups/useBackups';
import { OpenManual } from '../../manual/ReasonLink';
import { useRepairs } from '../../repair/useRepairs';
import { readPath } from '../readPath';
import { ChosenApp, readApp } from './ChosenApp';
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
  } = uiSchema['ui:options'] ?? {};
  const t = useText();
  const read = (path: string) => readPath(formContext?.formData, path);
  const app = readApp(read(appField));
  const [answer, setAnswer] = useState<Answer>();
  const { label = 'later', secret = '' } = answer ?? {};
  const { setSecrets } = useTemplateSecrets();
  // This blanks an earlier consent on mount. It has no cleanup, because the review page unmounts the field.
  useEffect(
    () => setSecrets({ [CONSENT_SECRET]: secret }),
    [secret, setSecrets],
  );
  useEffect(() => {
    if (formData !== label) onChange(label);
  }, [formData, label, onChange]);
  if (!app) return <Alert severity="info">{t('create.app.choose')}</Alert>;
  return (
    <TargetCluster.Provider value={app.cluster}>
      <ChosenApp app={app} operation={operation}>
        {view => (
          <RequestedPlan
            view={view}
            isRestore={operation === 'restore'}
            backup={String(read(backupField) ?? '').trim()}
            prefix={String(read(prefixField) ?? '')}
            onAnswer={setAnswer}
          />
        )}
      </ChosenApp>
      <OpenManual />
    </TargetCluster.Provider>
  );
}

/** The plan of the request that the action will make, or why there is none. */
function RequestedPlan(props: {
  view: AppView;
  isRestore: boolean;
  backup: string;
  prefix: string;
  onAnswer: (answer?: Answer) => void;
}) {
  const { view, isRestore, prefix, onAnswer } = props;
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
  if (isRunning)
    return <Alert severity="info">{t('recoveryForm.running')}</Alert>;
  if (needsRestore) return null;
  if (!request)
    return <Alert severity="info">{t('recoveryForm.noRequest')}</Alert>;
  return (
    <PlanConsent
      key={JSON.stringify([view.ref, request])}
      view={view}
      request={request}
      off={repairs?.off ?? backups?.denied.restore}
      isOffForAll={repairs?.isOffForAll}
      onAnswer={onAnswer}
    />
  );
}
