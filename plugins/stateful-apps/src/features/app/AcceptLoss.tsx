import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Alert from '@material-ui/lab/Alert';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { Button } from '../../components/Button';
import { Collapsible } from '../../components/Collapsible';
import { CopyBlock } from '../../components/Copy';
import { useText } from '../../hooks/useText';
import { acceptLossCommand } from '../../model/headlineModel';
import { visibleSentence } from '../../model/text';
import { DataQuestion } from './DataQuestion';

/** Gives up lost data. It takes a second step, so that the restore comes first. */
export function AcceptLoss({ view }: { view: AppView }) {
  const { ref, loss } = view;
  const api = useApi(statefulAppsApiRef);
  const t = useText();
  const [{ error, loading, value: isDone }, accept] = useAsyncFn(async () => {
    await api.acceptLoss?.(ref, { at: loss!.at });
    return true;
  }, [api, ref, loss]);
  const command = acceptLossCommand(view);
  if (loss?.question)
    return <DataQuestion view={view} at={loss.at} question={loss.question} />;
  if (!loss && !command) return null;
  return (
    <div>
      {loss?.warning && (
        <Alert severity="warning">{visibleSentence(loss.warning)}</Alert>
      )}
      <Collapsible
        show={t('diagnosis.acceptLoss')}
        hide={t('diagnosis.acceptLoss')}
      >
        {loss && api.acceptLoss && (
          <Box my={1}>
            <Box mb={1}>{t('diagnosis.acceptLossWarning')}</Box>
            <Button
              variant="outlined"
              size="small"
              disabled={loading || isDone}
              onClick={accept}
            >
              {t('diagnosis.acceptLossNow')}
            </Button>
          </Box>
        )}
        {error && <Alert severity="error">{error.message}</Alert>}
        {command && (
          <CopyBlock
            title={t('diagnosis.acceptLossHelp')}
            text={command}
            copyLabel={t('diagnosis.copyCommand')}
          />
        )}
      </Collapsible>
    </div>
  );
}
