import { useApi } from '@backstage/core-plugin-api';
import { ButtonProps } from '@material-ui/core/Button';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  RestoreTestRequest,
} from '@stateful-apps/backstage-plugin-common';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { errorMessage } from '../../api/errors';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';

/** Starts a restore test at once, because a test changes nothing in the app. */
export function TestButton(
  props: ButtonProps & { app: AppRef; request?: RestoreTestRequest },
) {
  const { app, request = {}, disabled, ...button } = props;
  const tests = useApi(statefulAppsApiRef).restoreTests;
  const t = useText();
  const [{ error, loading }, start] = useAsyncFn(
    async () => tests?.start(app, request),
    [tests, app, request],
  );
  if (!tests) return null;
  return (
    <>
      <TextButton {...button} disabled={disabled || loading} onClick={start} />
      {error && !loading && !disabled && (
        <Alert severity="error" style={{ flexBasis: '100%', order: 1 }}>
          {t('restoreTests.startFailed', {
            message: visibleSentence(errorMessage(error)),
          })}
        </Alert>
      )}
    </>
  );
}
