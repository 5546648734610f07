import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Alert from '@material-ui/lab/Alert';
import { AppView, OpenLoss } from '@stateful-apps/backstage-plugin-common';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { Button } from '../../components/Button';
import { Collapsible } from '../../components/Collapsible';
import { CopyBlock } from '../../components/Copy';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';

const ANSWERS = ['yes', 'no'] as const;

/** Asks whether a replica on another volume has its data. Neither answer is the main one. */
export function DataQuestion(props: {
  view: AppView;
  at: string;
  question: NonNullable<OpenLoss['question']>;
}) {
  const { view, at, question } = props;
  const api = useApi(statefulAppsApiRef);
  const t = useText();
  const [{ error, loading }, answer] = useAsyncFn(
    async (hasData: boolean) => api.acceptLoss?.(view.ref, { at, hasData }),
    [api, view.ref, at],
  );
  // A restore answers the question itself.
  if (view.verdict.reason === 'OperationRunning') return null;
  return (
    <div>
      {view.verdict.reason !== 'VolumeUnconfirmed' && (
        <Alert severity="warning">{visibleSentence(question.text)}</Alert>
      )}
      <Box my={1} display="flex" flexWrap="wrap" gridGap={8}>
        {ANSWERS.map(it => (
          <Button
            key={it}
            variant="outlined"
            size="small"
            disabled={loading}
            onClick={() => answer(it === 'yes')}
          >
            {t(`diagnosis.answer.${it}`)}
          </Button>
        ))}
      </Box>
      {error && <Alert severity="error">{error.message}</Alert>}
      <Collapsible
        show={t('diagnosis.answer.commands')}
        hide={t('diagnosis.answer.commands')}
      >
        {ANSWERS.map(it => (
          <CopyBlock
            key={it}
            title={t(`diagnosis.answer.${it}`)}
            text={question[it]}
            copyLabel={t('diagnosis.copyCommand')}
          />
        ))}
      </Collapsible>
    </div>
  );
}
