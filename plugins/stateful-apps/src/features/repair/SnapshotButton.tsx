import { useApi } from '@backstage/core-plugin-api';
import Button, { ButtonProps } from '@material-ui/core/Button';
import Alert from '@material-ui/lab/Alert';
import { AppRef, RepairRequest } from '@stateful-apps/backstage-plugin-common';
import { typedConsent } from '@stateful-apps/backstage-plugin-common/internal';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/errors';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { useOpenRepair } from './useOpenRepair';

/** Takes a snapshot with one click. If it cannot start, its plan opens and says why. */
export function SnapshotButton(
  props: ButtonProps & {
    app: AppRef;
    request: Extract<RepairRequest, { repair: 'snapshot-volumes' }>;
  },
) {
  const { app, request, ...look } = props;
  const t = useText();
  const api = useApi(statefulAppsApiRef);
  const { show } = useOpenRepair(app);
  const [{ error, loading }, start] = useAsyncFn(async () => {
    const [plan, { off }] = await Promise.all([
      api.getRepairPlan(app, request),
      api.getRepairs(app),
    ]);
    const obstacle = off ?? plan.missingAccess ?? plan.refusedBy;
    if (obstacle || typedConsent(request, plan) !== 'none')
      return show({ request });
    const { id } = await api.approveRepair(app, {
      request,
      planId: plan.id,
      expiresAt: plan.expiresAt,
      name: app.name,
      reason: t('repair.snapshot.reason'),
    });
    return show({ id });
  }, [api, app, request, show, t]);
  return (
    <>
      <Button {...look} disabled={loading} onClick={start}>
        {t('repair.snapshot.now')}
      </Button>
      {error && !loading && (
        <Alert severity="error">
          {t('repair.consent.refused', {
            message: visibleSentence(errorMessage(error)),
          })}
        </Alert>
      )}
    </>
  );
}
