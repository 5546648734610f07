import { useApi } from '@backstage/core-plugin-api';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  RestoreTestRequest,
} from '@stateful-apps/backstage-plugin-common';
import { ReactNode } from 'react';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { errorMessage } from '../../api/errors';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';

/** Starts a restore test at once, because a test changes nothing in the app. */
export function useStartTest(app: AppRef): {
  /** Absent if the API implementation has no restore tests. */
  start?: (request: RestoreTestRequest) => void;
  isStarting: boolean;
  /** Why the test did not start. */
  alert: ReactNode;
} {
  const tests = useApi(statefulAppsApiRef).restoreTests;
  const t = useText();
  const [{ error, loading }, start] = useAsyncFn(
    async (request: RestoreTestRequest) => tests?.start(app, request),
    [tests, app],
  );
  return {
    start: tests && start,
    isStarting: loading,
    alert: error && !loading && (
      <Alert severity="error">
        {t('restoreTests.startFailed', {
          message: visibleSentence(errorMessage(error)),
        })}
      </Alert>
    ),
  };
}
