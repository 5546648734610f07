import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Typography from '@material-ui/core/Typography';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api';
import { Button } from '../../components/Button';
import { StateMessage } from '../../components/StateMessage';
import { useText } from '../../hooks/useText';
import { failureModel } from '../../model/failureModel';
import { visibleText } from '../../model/text';
import { SETUP_TONES } from './model';

/** Sends an alert to the user, and shows whether Backstage accepted it. */
export function TestAlert() {
  const api = useApi(statefulAppsApiRef);
  const t = useText();
  const [{ value, error, loading }, send] = useAsyncFn(
    async () => api.sendTestAlert?.(),
    [api],
  );
  if (!api.sendTestAlert) return null;
  const result = loading || error ? undefined : value;
  return (
    <Box my={2}>
      {/* Never disabled, so that it keeps the focus. */}
      <Button
        variant="outlined"
        color="primary"
        onClick={() => loading || send()}
      >
        {t('setup.testAlert')}
      </Button>
      <Box mt={1} aria-live="polite">
        {loading && <Typography>{t('setup.testAlertSending')}</Typography>}
        {!loading && error && (
          <StateMessage tone="bad" title={t('setup.testAlertError')}>
            <Typography>
              {visibleText(failureModel(error, t).details)}
            </Typography>
          </StateMessage>
        )}
        {result && (
          <StateMessage
            tone={SETUP_TONES[result.status]}
            title={t(
              result.status === 'passed'
                ? 'setup.testAlertSent'
                : 'setup.testAlertError',
            )}
          >
            <Typography>
              {visibleText([result.message, result.fix].join(' '))}
            </Typography>
          </StateMessage>
        )}
      </Box>
    </Box>
  );
}
