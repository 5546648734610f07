import { useApi } from '@backstage/core-plugin-api';
import Button, { ButtonProps } from '@material-ui/core/Button';
import Alert from '@material-ui/lab/Alert';
import { AppRef, RepairRequest } from '@stateful-apps/backstage-plugin-common';
import { typedConsent } from '@stateful-apps/backstage-plugin-common/internal';
import { useRef, useState } from 'react';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/errors';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { randomUuid } from './randomUuid';
import { useLostResponse } from './useLostResponse';
import { useOpenRepair } from './useOpenRepair';

/** Takes a snapshot with one click. If it cannot start, its plan opens and says why. */
export function SnapshotButton(
  props: ButtonProps & {
    app: AppRef;
    request: RepairRequest;
  },
) {
  const { app, request, ...look } = props;
  const t = useText();
  const api = useApi(statefulAppsApiRef);
  const { show } = useOpenRepair(app);
  const sentId = useRef<string>();
  const [{ error, loading }, start] = useAsyncFn(async () => {
    sentId.current = undefined;
    const [plan, { off }] = await Promise.all([
      api.getRepairPlan(app, request),
      api.getRepairs(app),
    ]);
    const obstacle = off ?? plan.missingAccess ?? plan.refusedBy;
    if (obstacle || typedConsent(request, plan) !== 'none')
      return show({ request });
    sentId.current = randomUuid();
    const { id } = await api.approveRepair(app, {
      id: sentId.current,
      request,
      planId: plan.id,
      expiresAt: plan.expiresAt,
      name: app.name,
      reason: t('repair.snapshot.reason'),
    });
    return show({ id });
  }, [api, app, request, show, t]);
  const [found, setFound] = useState<Error>();
  const isFound = found === error;
  const unknown = useLostResponse(
    sentId.current && !isFound ? error : undefined,
    async () => {
      const { id } = await api.getRepair(app, sentId.current!);
      setFound(error);
      show({ id });
    },
  );
  return (
    <>
      <Button {...look} disabled={loading} onClick={start}>
        {t('repair.snapshot.now')}
      </Button>
      {error && !loading && !isFound && (
        <Alert severity={unknown ? 'warning' : 'error'}>
          {unknown ??
            t('repair.consent.refused', {
              message: visibleSentence(errorMessage(error)),
            })}
        </Alert>
      )}
    </>
  );
}
