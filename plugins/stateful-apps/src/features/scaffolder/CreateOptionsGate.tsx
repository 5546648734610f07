import { useApi } from '@backstage/core-plugin-api';
import LinearProgress from '@material-ui/core/LinearProgress';
import Typography from '@material-ui/core/Typography';
import {
  ClusterChoice,
  CreateOptionsView,
} from '@stateful-apps/backstage-plugin-common';
import { ReactNode, useEffect, useState } from 'react';
import useAsyncRetry from 'react-use/esm/useAsyncRetry';
import { StatefulAppsApi, statefulAppsApiRef } from '../../api';
import { Button } from '../../components/Button';
import { StateMessage } from '../../components/StateMessage';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { createFailure } from './createFailure';

/** The choices that a mounted field has loaded. */
const shown = new WeakMap<StatefulAppsApi, CreateOptionsView>();

/**
 * Where the user may create apps. A field that appears later reuses the choices,
 * because the form refuses Next until that field has set its default.
 */
function useCreateOptions(): {
  value?: CreateOptionsView;
  error?: Error;
  loading: boolean;
  retry: () => void;
} {
  const api = useApi(statefulAppsApiRef);
  const [shared] = useState(() => shown.get(api));
  const own = useAsyncRetry(
    async () => (shared ? undefined : api.getCreateOptions()),
    [api, shared],
  );
  useEffect(() => {
    if (!own.value?.clusters.length) return undefined;
    shown.set(api, own.value);
    return () => void shown.delete(api);
  }, [api, own.value]);
  return shared ? { ...own, value: shared, loading: false } : own;
}

/**
 * Renders a field once the available clusters have loaded. Otherwise renders
 * the loading, error or empty state.
 */
export function CreateOptionsGate(props: {
  children: (clusters: ClusterChoice[]) => ReactNode;
}) {
  const t = useText();
  const { value, error, loading, retry } = useCreateOptions();
  if (loading) {
    return (
      <div role="status" aria-label={t('create.loading')}>
        <LinearProgress aria-hidden />
        <Typography variant="body2" color="textSecondary">
          {t('create.loading')}
        </Typography>
      </div>
    );
  }
  const retryButton = (
    <Button variant="outlined" color="primary" onClick={retry}>
      {t('failed.retry')}
    </Button>
  );
  if (error) {
    const failure = createFailure(error, t);
    return (
      <StateMessage
        role="alert"
        tone={failure.isRefusal ? 'unknown' : 'bad'}
        title={t('create.failedTitle')}
      >
        <Typography paragraph>{failure.next}</Typography>
        <Typography variant="body2" color="textSecondary" paragraph>
          {t('failed.details')}: {visibleText(failure.details)}
        </Typography>
        {retryButton}
      </StateMessage>
    );
  }
  if (!value || value.clusters.length === 0) {
    return (
      <StateMessage
        role="alert"
        tone="unknown"
        title={t('create.nowhereTitle')}
      >
        <Typography paragraph>
          {value?.message ? visibleText(value.message) : t('create.nowhere')}
        </Typography>
        {retryButton}
      </StateMessage>
    );
  }
  return <>{props.children(value.clusters)}</>;
}
