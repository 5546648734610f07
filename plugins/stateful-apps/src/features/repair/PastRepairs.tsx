import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import Alert from '@material-ui/lab/Alert';
import { AppView, RepairsView } from '@stateful-apps/backstage-plugin-common';
import { errorMessage } from '../../api/errors';
import { Section } from '../../components/Section';
import { SmallTable } from '../../components/SmallTable';
import { QueryResult } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { runModel } from './model/run';
import { useOpenRepair } from './useOpenRepair';

const MAX_ROWS = 5;

/** An app's latest finished repairs, each with a link to its report. */
export function PastRepairs(props: {
  view: AppView;
  repairs: QueryResult<RepairsView>;
}) {
  const { value, error, retry } = props.repairs;
  const t = useText();
  const { linkTo } = useOpenRepair(props.view.ref);
  const ended = (value?.repairs ?? [])
    .filter(({ state }) => state !== 'running')
    .slice(0, MAX_ROWS);
  if (error && !value) {
    return (
      <Section title={t('repair.past.title')}>
        <Alert
          severity="warning"
          action={
            <Button color="inherit" size="small" onClick={retry}>
              {t('failed.retry')}
            </Button>
          }
        >
          {t('repair.past.failed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      </Section>
    );
  }
  if (ended.length === 0) return null;
  return (
    <Section
      title={t('repair.past.title')}
      description={t('repair.past.description')}
    >
      <SmallTable
        label={t('repair.past.title')}
        columns={[
          t('repair.past.when'),
          t('repair.past.what'),
          t('repair.past.end'),
          t('repair.past.by'),
        ]}
        rows={ended.map(run => {
          const { name, word, why = '' } = runModel(run, t);
          const time = formatTime(run.approvedAt);
          return {
            key: run.id,
            cells: [
              <Link
                key="link"
                to={linkTo({ id: run.id })}
                aria-label={t('repair.past.open', { time })}
              >
                {time}
              </Link>,
              name,
              `${word}. ${why}`,
              visibleText(run.approvedBy),
            ],
          };
        })}
      />
    </Section>
  );
}
